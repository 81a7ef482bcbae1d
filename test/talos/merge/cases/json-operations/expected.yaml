machine:
    type: worker
    certSANs:
        - x
        - b
        - c
        - m01
    sysctls:
        a/b: "2"
    network: {}
    token: m01
