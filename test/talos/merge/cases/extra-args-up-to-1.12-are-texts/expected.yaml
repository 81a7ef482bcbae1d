cluster:
    apiServer:
        extraArgs:
            v: "2"
            w: 0
