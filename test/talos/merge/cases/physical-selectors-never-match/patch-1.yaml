machine:
  network:
    interfaces:
      - deviceSelector: {physical: true}
        mtu: 9000
