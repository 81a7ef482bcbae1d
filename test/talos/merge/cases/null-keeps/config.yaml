machine: {type: worker, network: {hostname: m01}}
