machine:
    type: worker
    sysctls:
        a: "2"
    certSANs:
        - x
        - y
        - z
