machine:
    registries:
        config:
            ghcr.io:
                tls:
                    ca: ""
