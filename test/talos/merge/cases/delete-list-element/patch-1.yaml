machine:
  network:
    interfaces:
      - interface: eth0
        $patch: delete
