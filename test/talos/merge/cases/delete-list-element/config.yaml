machine:
  network:
    interfaces:
      - {interface: eth0, mtu: 9000}
      - {interface: eth1, mtu: 1500}
