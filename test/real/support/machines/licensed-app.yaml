# Without its Secret, the pods of this app keep running, but no new one starts.
apiVersion: v1
kind: Secret
metadata: { name: license }
stringData: { KEY: valid }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: licensed }
spec:
  replicas: 2
  selector: { matchLabels: { app: licensed } }
  template:
    metadata: { labels: { app: licensed } }
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - { labelSelector: { matchLabels: { app: licensed } }, topologyKey: kubernetes.io/hostname }
      # As a volume, the kubelet would take up to two minutes to notice that the Secret is back.
      containers: [{ name: app, image: app, envFrom: [{ secretRef: { name: license } }] }]
