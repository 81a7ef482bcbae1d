cluster:
    etcd:
        ca:
            key: Z2hp
            crt: ""
