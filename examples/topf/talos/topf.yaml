clusterName: main
clusterEndpoint: https://192.168.7.10:6443
# renovate: datasource=github-releases depName=siderolabs/talos
talosVersion: v1.14.1
# renovate: datasource=docker depName=ghcr.io/siderolabs/kubelet
kubernetesVersion: v1.36.2
schematicId: "@schematic.yaml"
secretsPath: secrets.sops.yaml

data:
  gateway: 192.168.7.1
  registryPassword: ref+sops://values.sops.yaml#/registry/password

nodes:
  - host: cp-1
    ip: 192.168.7.11
    role: control-plane
    data: { installDisk: /dev/nvme0n1 }
  - host: cp-2
    ip: 192.168.7.12
    role: control-plane
    data: { installDisk: /dev/nvme0n1 }
  - host: cp-3
    ip: 192.168.7.13
    role: control-plane
    data: { installDisk: /dev/nvme0n1 }
  - host: worker-1
    ip: 192.168.7.21
    role: worker
    data: { installDisk: /dev/nvme0n1, mtu: 9000 }
