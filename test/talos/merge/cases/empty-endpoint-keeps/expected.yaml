cluster:
    controlPlane:
        endpoint: https://10.0.0.1:6443
