machine: {network: {interfaces: [{interface: eth0, mtu: {$patch: delete}}]}}
