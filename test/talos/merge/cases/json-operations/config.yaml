machine: {type: worker, certSANs: [a, b, c], sysctls: {a/b: "1"}, network: {hostname: m01}}
