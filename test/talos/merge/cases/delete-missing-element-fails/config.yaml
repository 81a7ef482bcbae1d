machine: {network: {interfaces: [{interface: eth0}]}}
