machine:
  network:
    interfaces:
      - interface: eth0
        vlans:
          - {vlanId: 100, mtu: 1500}
          - {vlanId: 200, dhcp: true}
