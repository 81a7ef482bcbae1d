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
          env:
            - { name: NODE_ADDRESS, valueFrom: { fieldRef: { fieldPath: status.hostIP } } }
            - { name: PLUGIN, value: {{ .Files.Get "plugin.sh" | b64enc }} }
          command: [sh, -ec]
          args:
            - |
              echo "10.42.${NODE_ADDRESS##*.}" >/plugins/prefix
              echo "$PLUGIN" | base64 -d >/plugins/new
              chmod +x /plugins/new
              mv /plugins/new /plugins/loopback
              echo '{ "cniVersion": "0.3.1", "name": "pods", "type": "loopback" }' >/networks/pods.conf
              trap exit TERM
              sleep inf & wait
