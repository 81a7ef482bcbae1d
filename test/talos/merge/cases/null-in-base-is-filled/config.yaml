machine: {type: worker, network: null}
