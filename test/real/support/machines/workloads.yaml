# One pod of each kind that a drain treats differently. The pod network adds a DaemonSet, and Talos the static pods.
apiVersion: v1
kind: Pod
metadata: { name: bare }
spec:
  containers: [{ name: app, image: app }]
---
apiVersion: v1
kind: Pod
metadata: { name: finished }
spec:
  restartPolicy: Never
  containers: [{ name: app, image: app, command: ["true"] }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: scratch }
spec:
  selector: { matchLabels: { app: scratch } }
  template:
    metadata: { labels: { app: scratch } }
    spec:
      containers: [{ name: app, image: app, volumeMounts: [{ name: data, mountPath: /data }] }]
      volumes: [{ name: data, emptyDir: {} }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: pinned }
spec:
  selector: { matchLabels: { app: pinned } }
  template:
    metadata: { labels: { app: pinned } }
    spec:
      nodeSelector: { kubernetes.io/hostname: talos-m03 }
      containers: [{ name: app, image: app }]
---
apiVersion: v1
kind: Secret
metadata: { name: greeting }
stringData: { text: hello from etcd }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: guarded }
spec:
  selector: { matchLabels: { app: guarded } }
  template:
    metadata: { labels: { app: guarded } }
    spec:
      containers:
        - name: app
          image: app
          command: [sh, -c, "cat /greeting/text; echo; trap exit TERM; sleep inf & wait"]
          volumeMounts: [{ name: greeting, mountPath: /greeting }]
      volumes: [{ name: greeting, secret: { secretName: greeting } }]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: guarded }
spec:
  minAvailable: 1
  selector: { matchLabels: { app: guarded } }
