machine:
    certSANs:
        - a.example
        - a.example
    network:
        nameservers:
            - 1.1.1.1
            - 1.1.1.1
