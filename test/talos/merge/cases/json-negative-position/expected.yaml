machine:
    certSANs:
        - b
        - c
