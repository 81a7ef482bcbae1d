# `bootstrap apps` installs these releases once. After that, Flux manages the cluster.
helmDefaults:
  wait: true
  waitForJobs: true

releases:
  - name: cilium
    namespace: kube-system
    chart: oci://quay.io/cilium/charts/cilium
    version: 1.18.6
    values:
      - ipam: { mode: kubernetes }
        kubeProxyReplacement: true
        # KubePrism, the API proxy on every Talos node.
        k8sServiceHost: 127.0.0.1
        k8sServicePort: 7445
        cgroup: { autoMount: { enabled: false }, hostRoot: /sys/fs/cgroup }
        # Talos doesn't allow SYS_MODULE, which the chart's defaults include.
        securityContext:
          capabilities:
            ciliumAgent: [CHOWN, KILL, NET_ADMIN, NET_RAW, IPC_LOCK, SYS_ADMIN, SYS_RESOURCE, DAC_OVERRIDE, FOWNER, SETGID, SETUID]
            cleanCiliumState: [NET_ADMIN, SYS_ADMIN, SYS_RESOURCE]

  - name: coredns
    namespace: kube-system
    chart: oci://ghcr.io/coredns/charts/coredns
    version: 1.45.0
    needs: [kube-system/cilium]
    values:
      - service: { name: kube-dns, clusterIP: 10.43.0.10 }

  - name: spegel
    namespace: kube-system
    chart: oci://ghcr.io/spegel-org/helm-charts/spegel
    version: 0.6.0
    needs: [kube-system/coredns]
    values:
      - spegel: { containerdRegistryConfigPath: /etc/cri/conf.d/hosts }

  - name: cert-manager
    namespace: cert-manager
    chart: oci://quay.io/jetstack/charts/cert-manager
    version: v1.19.2
    needs: [kube-system/spegel]
    values:
      - crds: { enabled: true }

  - name: external-secrets
    namespace: external-secrets
    chart: oci://ghcr.io/external-secrets/charts/external-secrets
    version: 1.2.1
    needs: [cert-manager/cert-manager]

  - name: flux-operator
    namespace: flux-system
    chart: oci://ghcr.io/controlplaneio-fluxcd/charts/flux-operator
    version: 0.38.1
    needs: [cert-manager/cert-manager]

  - name: flux-instance
    namespace: flux-system
    chart: oci://ghcr.io/controlplaneio-fluxcd/charts/flux-instance
    version: 0.38.1
    needs: [flux-system/flux-operator]
    values:
      - instance:
          sync: { url: "https://github.com/example/home-ops", ref: refs/heads/main, path: kubernetes/apps }
