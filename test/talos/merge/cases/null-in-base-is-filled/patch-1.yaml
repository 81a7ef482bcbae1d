machine: {network: {hostname: m01}}
