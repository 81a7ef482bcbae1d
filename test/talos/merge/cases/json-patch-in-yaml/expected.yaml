machine:
    type: worker
    kubelet:
        extraArgs:
            cloud-provider: external
        image: ghcr.io/siderolabs/kubelet:v1.36.0
