machine: {type: worker, network: {hostname: m01, nameservers: [1.1.1.1]}}
