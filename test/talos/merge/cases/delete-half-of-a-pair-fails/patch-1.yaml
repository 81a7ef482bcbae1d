machine: {ca: {key: {$patch: delete}}}
