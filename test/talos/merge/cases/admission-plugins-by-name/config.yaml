cluster:
  apiServer:
    admissionControl:
      - name: PodSecurity
        configuration:
          defaults: {enforce: baseline, audit: restricted}
          exemptions: {namespaces: [kube-system]}
