machine:
    network:
        interfaces:
            - deviceSelector:
                  physical: true
              mtu: 1500
            - deviceSelector:
                  physical: true
              mtu: 9000
