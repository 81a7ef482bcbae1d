machine:
    type: worker
    token: abc
---
apiVersion: v1alpha1
kind: UserVolumeConfig
name: a
provisioning:
    minSize: 1GB
---
apiVersion: v1alpha1
kind: UserVolumeConfig
name: b
provisioning:
    minSize: 2GB
---
apiVersion: v1alpha1
kind: UserVolumeConfig
name: c
provisioning:
    minSize: 3GB
