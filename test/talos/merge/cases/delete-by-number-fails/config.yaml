machine: {disks: [{device: /dev/sdb, partitions: []}], network: {interfaces: [{interface: eth0, mtu: 9000}]}}
