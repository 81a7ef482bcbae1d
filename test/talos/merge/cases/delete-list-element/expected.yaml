machine:
    network:
        interfaces:
            - interface: eth1
              mtu: 1500
