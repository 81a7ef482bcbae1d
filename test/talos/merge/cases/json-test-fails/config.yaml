machine: {type: worker}
