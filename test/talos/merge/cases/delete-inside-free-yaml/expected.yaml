machine:
    kubelet:
        extraConfig:
            a: {}
            c: 2
