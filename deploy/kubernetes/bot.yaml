# The bot on Kubernetes: kubectl apply -n <namespace> -f deploy/kubernetes/secret.yaml -f deploy/kubernetes/bot.yaml
# Run it outside the cluster that it manages, so that it stays available while those nodes reboot.
# The chart in deploy/charts creates the same objects.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: talos-chatops-bot
  labels: &labels
    app.kubernetes.io/name: talos-chatops-bot
    app.kubernetes.io/instance: talos-chatops-bot
spec:
  # One replica is enough: after a restart, the bot picks up the commands of the last 15 minutes. More replicas are safe.
  replicas: 1
  selector:
    matchLabels: *labels
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
  template:
    metadata:
      labels: *labels
    spec:
      # The bot doesn't use the Kubernetes API.
      automountServiceAccountToken: false
      enableServiceLinks: false
      # Covers the preStop pause, plus 25 s to finish the queue.
      terminationGracePeriodSeconds: 40
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: *labels
      containers:
        - name: bot
          # Use your own image, pinned by digest.
          image: ghcr.io/OWNER/talos-chatops-bot:0.1.0
          imagePullPolicy: IfNotPresent
          env:
            - name: HOST
              value: "0.0.0.0"
            - name: PORT
              value: "3000"
          envFrom:
            - secretRef:
                name: talos-chatops-bot
          ports:
            - name: http
              containerPort: 3000
              protocol: TCP
          startupProbe:
            httpGet:
              path: /healthz
              port: http
            periodSeconds: 1
            failureThreshold: 30
          livenessProbe:
            httpGet:
              path: /healthz
              port: http
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 3
          readinessProbe:
            httpGet:
              path: /readyz
              port: http
            periodSeconds: 5
            timeoutSeconds: 5
          lifecycle:
            # Wait until the Service stops sending traffic.
            preStop:
              sleep:
                seconds: 5
          resources:
            requests:
              cpu: 50m
              memory: 160Mi
            limits:
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: ["ALL"]
---
apiVersion: v1
kind: Service
metadata:
  name: talos-chatops-bot
  labels:
    app.kubernetes.io/name: talos-chatops-bot
    app.kubernetes.io/instance: talos-chatops-bot
spec:
  selector:
    app.kubernetes.io/name: talos-chatops-bot
    app.kubernetes.io/instance: talos-chatops-bot
  ports:
    - name: http
      port: 80
      targetPort: http
      protocol: TCP
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: talos-chatops-bot
  labels:
    app.kubernetes.io/name: talos-chatops-bot
    app.kubernetes.io/instance: talos-chatops-bot
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: talos-chatops-bot
      app.kubernetes.io/instance: talos-chatops-bot
---
# Anyone who can reach the port can read the metrics. Limit `from` to your ingress controller.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: talos-chatops-bot
  labels:
    app.kubernetes.io/name: talos-chatops-bot
    app.kubernetes.io/instance: talos-chatops-bot
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: talos-chatops-bot
      app.kubernetes.io/instance: talos-chatops-bot
  policyTypes: [Ingress, Egress]
  ingress:
    - ports:
        - port: http
          protocol: TCP
  egress:
    - ports:
        - { port: 53, protocol: UDP } # DNS
        - { port: 53, protocol: TCP }
        - { port: 443, protocol: TCP } # GitHub
        - { port: 8443, protocol: TCP } # GitHub Enterprise Server behind a load balancer
        - { port: 6380, protocol: TCP }
        - { port: 3128, protocol: TCP } # HTTP proxies
        - { port: 8080, protocol: TCP }
