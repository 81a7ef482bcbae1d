machine: {network: {interfaces: [{interface: eth0, routes: [{network: 0.0.0.0/0, gateway: 192.168.5.1}]}]}}
