machine:
    network:
        interfaces:
            - interface: eth0
              dhcp: false
              addresses:
                  - 192.168.5.10/24
                  - 192.168.5.201/24
            - interface: eth1
              mtu: 9000
            - interface: eth2
              mtu: 1500
