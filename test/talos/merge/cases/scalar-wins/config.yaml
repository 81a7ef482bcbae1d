machine: {type: worker, token: old}
