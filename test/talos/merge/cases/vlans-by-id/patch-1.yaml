machine:
  network:
    interfaces:
      - interface: eth0
        vlans:
          - {vlanId: 200, dhcp: false}
          - {vlanId: 300, mtu: 9000}
