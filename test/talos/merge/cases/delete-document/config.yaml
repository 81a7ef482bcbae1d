machine: {type: worker}
---
apiVersion: v1alpha1
kind: HostnameConfig
hostname: m01
