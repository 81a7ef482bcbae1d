version: v1alpha1
debug: false
persist: true
machine:
    type: controlplane
    token: trustd.token
    ca:
        crt: LS0tLS1CRUdJTiBvcyBjcnQtLS0tLQo=
        key: LS0tLS1CRUdJTiBvcyBrZXktLS0tLQo=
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
    features:
        rbac: true
        stableHostname: true
        apidCheckExtKeyUsage: true
        diskQuotaSupport: true
        kubePrism:
            enabled: true
            port: 7445
        hostDNS:
            enabled: true
            forwardKubeDNSToHost: true
    nodeLabels:
        node.kubernetes.io/exclude-from-external-load-balancers: ""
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
    secretboxEncryptionSecret: the-box
    ca:
        crt: LS0tLS1CRUdJTiBrOHMgY3J0LS0tLS0K
        key: LS0tLS1CRUdJTiBrOHMga2V5LS0tLS0K
    aggregatorCA:
        crt: LS0tLS1CRUdJTiBrOHNhZ2dyZWdhdG9yIGNydC0tLS0tCg==
        key: LS0tLS1CRUdJTiBrOHNhZ2dyZWdhdG9yIGtleS0tLS0tCg==
    serviceAccount:
        key: LS0tLS1CRUdJTiBhY2NvdW50LS0tLS0K
    apiServer:
        image: registry.k8s.io/kube-apiserver:v1.33.1
        certSANs:
            - k8s.example.com
            - 192.0.2.9
        disablePodSecurityPolicy: true
        admissionControl:
            - name: PodSecurity
              configuration:
                apiVersion: pod-security.admission.config.k8s.io/v1alpha1
                defaults:
                    audit: restricted
                    audit-version: latest
                    enforce: baseline
                    enforce-version: latest
                    warn: restricted
                    warn-version: latest
                exemptions:
                    namespaces:
                        - kube-system
                    runtimeClasses: []
                    usernames: []
                kind: PodSecurityConfiguration
        auditPolicy:
            apiVersion: audit.k8s.io/v1
            kind: Policy
            rules:
                - level: Metadata
    controllerManager:
        image: registry.k8s.io/kube-controller-manager:v1.33.1
    proxy:
        image: registry.k8s.io/kube-proxy:v1.33.1
    scheduler:
        image: registry.k8s.io/kube-scheduler:v1.33.1
    discovery:
        enabled: true
        registries:
            kubernetes:
                disabled: true
            service: {}
    etcd:
        ca:
            crt: LS0tLS1CRUdJTiBldGNkIGNydC0tLS0tCg==
            key: LS0tLS1CRUdJTiBldGNkIGtleS0tLS0tCg==
