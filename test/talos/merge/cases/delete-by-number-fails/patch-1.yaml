machine: {network: {interfaces: [{mtu: 9000, $patch: delete}]}}
