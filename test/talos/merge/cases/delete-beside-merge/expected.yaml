cluster:
    apiServer:
        certSANs:
            - a
            - b
