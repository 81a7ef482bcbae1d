machine:
  network:
    interfaces:
      - interface: eth0
        dhcp: false
        addresses: [192.168.5.201/24]
      - interface: eth2
        mtu: 1500
