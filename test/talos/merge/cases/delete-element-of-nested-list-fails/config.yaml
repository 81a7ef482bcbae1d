machine: {network: {interfaces: [{interface: eth0, vlans: [{vlanId: 1}]}]}}
