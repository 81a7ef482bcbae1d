cluster:
    serviceAccount:
        key: ""
