machine:
  network:
    interfaces:
      - deviceSelector: {physical: true}
        mtu: 1500
