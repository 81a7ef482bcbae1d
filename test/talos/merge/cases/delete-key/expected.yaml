machine:
    type: worker
    network:
        nameservers:
            - 1.1.1.1
