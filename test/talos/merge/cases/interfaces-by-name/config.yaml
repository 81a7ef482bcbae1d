machine:
  network:
    interfaces:
      - interface: eth0
        dhcp: true
        addresses: [192.168.5.10/24]
      - interface: eth1
        mtu: 9000
