machine:
    network:
        interfaces:
            - interface: eth0
              routes:
                  - network: 0.0.0.0/0
                    gateway: 192.168.5.1
                  - network: 10.0.0.0/8
                    gateway: 192.168.5.2
