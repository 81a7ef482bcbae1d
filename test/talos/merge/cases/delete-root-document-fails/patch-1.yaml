machine: {type: worker}
$patch: delete
