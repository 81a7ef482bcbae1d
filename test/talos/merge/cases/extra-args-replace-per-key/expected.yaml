cluster:
    apiServer:
        extraArgs:
            feature-gates:
                - C=true
            v: ""
