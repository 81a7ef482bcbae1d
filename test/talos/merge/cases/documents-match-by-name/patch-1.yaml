apiVersion: v1alpha1
kind: UserVolumeConfig
name: b
provisioning: {minSize: 2GB}
---
apiVersion: v1alpha1
kind: UserVolumeConfig
name: c
provisioning: {minSize: 3GB}
---
machine: {token: abc}
