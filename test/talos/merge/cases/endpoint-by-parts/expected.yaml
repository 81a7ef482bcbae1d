cluster:
    controlPlane:
        endpoint: http://cluster.example/base?a=b
