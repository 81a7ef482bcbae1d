# The host's CoreDNS. It passes every question to the nameserver of start-nameserver.ts.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: dns
spec:
  selector:
    matchLabels: { k8s-app: kube-dns }
  template:
    metadata:
      labels: { k8s-app: kube-dns }
    spec:
      tolerations: [{ key: node-role.kubernetes.io/control-plane }, { key: example.com/test }]
      volumes: [{ name: program, hostPath: { path: /run/coredns } }]
      containers:
        - name: dns
          image: registry.example/dns:1.0.0
          volumeMounts: [{ name: program, mountPath: /coredns }]
          startupProbe: { tcpSocket: { port: 53 }, periodSeconds: 1, failureThreshold: 600 }
          command: [sh, -ec]
          args:
            - |
              echo '. {
                log
                forward . /etc/resolv.conf
              }' >Corefile
              exec /coredns
