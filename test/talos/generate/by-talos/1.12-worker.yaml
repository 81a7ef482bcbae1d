version: v1alpha1
debug: false
persist: true
machine:
    type: worker
    token: trustd.token
    ca:
        crt: LS0tLS1CRUdJTiBvcyBjcnQtLS0tLQo=
        key: ""
    certSANs:
        - 192.0.2.9
    kubelet:
        image: ghcr.io/siderolabs/kubelet:v1.33.1
        defaultRuntimeSeccompProfileEnabled: true
        disableManifestsDirectory: true
    network: {}
    install:
        disk: /dev/sda
        image: example.com/installer:latest
        wipe: false
        grubUseUKICmdline: true
    features:
        diskQuotaSupport: true
        kubePrism:
            enabled: true
            port: 7445
        hostDNS:
            enabled: true
            forwardKubeDNSToHost: true
cluster:
    id: the-id
    secret: the-secret
    controlPlane:
        endpoint: https://k8s.example.com:6443
    clusterName: lab
    network:
        dnsDomain: cluster.local
        podSubnets:
            - 10.244.0.0/16
        serviceSubnets:
            - 10.96.0.0/12
    token: boot.token
    ca:
        crt: LS0tLS1CRUdJTiBrOHMgY3J0LS0tLS0K
        key: ""
    discovery:
        enabled: true
        registries:
            kubernetes:
                disabled: true
            service: {}
---
apiVersion: v1alpha1
kind: HostnameConfig
auto: stable
