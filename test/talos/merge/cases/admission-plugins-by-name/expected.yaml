cluster:
    apiServer:
        admissionControl:
            - name: PodSecurity
              configuration:
                  defaults:
                      enforce: privileged
                      audit: restricted
                  exemptions:
                      namespaces:
                          - kube-system
                          - rook-ceph
            - name: EventRateLimit
              configuration:
                  limits: []
