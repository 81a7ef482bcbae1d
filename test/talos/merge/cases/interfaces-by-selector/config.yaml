machine:
  network:
    interfaces:
      - deviceSelector: {hardwareAddr: "00:30:93:*"}
        mtu: 1500
