apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: cilium
spec:
  selector:
    matchLabels: { app: cilium }
  template:
    metadata:
      labels: { app: cilium }
    spec:
      hostNetwork: true
      tolerations: [{ operator: Exists }]
      containers: [{ name: agent, image: "registry.example/cilium:1.0.0" }]
      volumes: [{ name: cni, hostPath: { path: /etc/cni/net.d } }]
