# `bootstrap crds` applies only the CRDs of these charts. It installs no release.
releases:
  - name: kube-prometheus-stack
    namespace: observability
    chart: oci://ghcr.io/prometheus-community/charts/kube-prometheus-stack
    version: 79.5.0
