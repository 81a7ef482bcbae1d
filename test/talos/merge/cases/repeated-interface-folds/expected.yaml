machine:
    network:
        hostname: m01
        interfaces:
            - interface: eth0
              mtu: 9000
              dhcp: true
