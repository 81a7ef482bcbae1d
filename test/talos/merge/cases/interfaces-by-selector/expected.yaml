machine:
    network:
        interfaces:
            - deviceSelector:
                  hardwareAddr: 00:30:93:*
                  driver: ""
              mtu: 9000
            - deviceSelector:
                  hardwareAddr: aa:*
              dhcp: true
