cluster:
  apiServer:
    admissionControl:
      - name: PodSecurity
        configuration:
          defaults: {enforce: privileged}
          exemptions: {namespaces: [rook-ceph]}
      - name: EventRateLimit
        configuration: {limits: []}
