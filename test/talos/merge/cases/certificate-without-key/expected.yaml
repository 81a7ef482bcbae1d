machine:
    type: controlplane
    ca:
        crt: Z2hp
        key: ""
