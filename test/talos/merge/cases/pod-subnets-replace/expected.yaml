cluster:
    network:
        podSubnets:
            - 10.42.0.0/16
        serviceSubnets:
            - 10.96.0.0/12
