machine: {network: {interfaces: [{interface: eth0, mtu: 9000}]}}
