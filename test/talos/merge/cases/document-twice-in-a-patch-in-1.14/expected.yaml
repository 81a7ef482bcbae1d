machine:
    type: controlplane
    token: a
