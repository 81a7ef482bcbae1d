machine: {type: worker, certSANs: []}
