- op: add
  path: /machine/kubelet/extraArgs
  value:
    cloud-provider: external
- op: replace
  path: /machine/kubelet/image
  value: ghcr.io/siderolabs/kubelet:v1.36.0
