machine:
    type: worker
---
apiVersion: v1alpha1
kind: SwapVolumeConfig
name: b
