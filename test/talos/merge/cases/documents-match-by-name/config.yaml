machine: {type: worker}
---
apiVersion: v1alpha1
kind: UserVolumeConfig
name: a
provisioning: {minSize: 1GB}
---
apiVersion: v1alpha1
kind: UserVolumeConfig
name: b
provisioning: {minSize: 1GB}
