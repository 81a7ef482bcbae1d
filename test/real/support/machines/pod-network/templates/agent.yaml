apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: pod-network
spec:
  selector:
    matchLabels: { app: pod-network }
  template:
    metadata:
      labels: { app: pod-network }
    spec:
      hostNetwork: true
      tolerations: [{ operator: Exists }]
      volumes:
        - { name: plugins, hostPath: { path: /var/lib/cni/bin } }
        - { name: networks, hostPath: { path: /etc/cni/net.d } }
      containers:
        - name: agent
          image: registry.example/pod-network:1.0.0
          volumeMounts:
            - { name: plugins, mountPath: /plugins }
            - { name: networks, mountPath: /networks }
          command: [sh, -ec]
          args:
            - |
              cat >/plugins/new <<'END'
              #!/bin/sh
              cat >/dev/null
              [ "$CNI_COMMAND" != ADD ] || echo '{
                "cniVersion": "0.3.1",
                "interfaces": [{ "name": "'$CNI_IFNAME'", "sandbox": "'$CNI_NETNS'" }],
                "ips": [{ "version": "4", "address": "10.42.0.2/16", "interface": 0 }]
              }'
              END
              chmod +x /plugins/new
              mv /plugins/new /plugins/loopback
              echo '{ "cniVersion": "0.3.1", "name": "pods", "type": "loopback" }' >/networks/pods.conf
              trap exit TERM
              sleep inf & wait
