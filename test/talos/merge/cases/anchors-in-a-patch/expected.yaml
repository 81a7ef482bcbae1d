machine:
    type: worker
    nodeLabels:
        tier: gpu
    nodeAnnotations:
        tier: gpu
        extra: "1"
