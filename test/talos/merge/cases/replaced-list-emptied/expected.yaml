cluster:
    network:
        podSubnets:
            - 10.244.0.0/16
        serviceSubnets: []
