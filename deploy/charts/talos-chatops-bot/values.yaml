# One replica is enough: after a restart, the bot picks up the commands of the last 15 minutes. More replicas are safe.
replicas: 1

image:
  repository: ghcr.io/OWNER/talos-chatops-bot
  # In a released chart, the tag ends with "@sha256:…", which pins the image.
  tag: 0.1.0
  pullPolicy: IfNotPresent
imagePullSecrets: []

# A Secret with APP_ID and PRIVATE_KEY, and with WEBHOOK_SECRET if the App has a webhook:
#   kubectl create secret generic talos-chatops-bot --from-env-file=bot.env
# The chart doesn't create it, because values end up in Git and in Helm's release records.
# After you change it, `helm upgrade` restarts the pods.
existingSecret: talos-chatops-bot

# Environment variables, such as GHE_HOST or LOG_LEVEL. `talos-chatops-bot --help` lists them.
env:
  HOST: 0.0.0.0
  PORT: 3000

podAnnotations: {}
nodeSelector: {}
tolerations: []

resources:
  requests:
    cpu: 50m
    memory: 160Mi
  limits:
    memory: 512Mi

networkPolicy:
  enabled: true
  # NetworkPolicy peers that may connect to the bot (default: all).
  from: []
  # NetworkPolicy egress rules. Replace them if you use other ports, or to allow fewer.
  egress:
    - ports:
        - { port: 53, protocol: UDP } # DNS
        - { port: 53, protocol: TCP }
        - { port: 443, protocol: TCP } # GitHub
        - { port: 8443, protocol: TCP } # GitHub Enterprise Server behind a load balancer
        - { port: 6380, protocol: TCP }
        - { port: 3128, protocol: TCP } # HTTP proxies
        - { port: 8080, protocol: TCP }

# Only needed if the App has a webhook. The bot polls GitHub in either case.
ingress:
  enabled: false
  className: ""
  annotations: {}
  host: talos-bot.example.com
  # Must match WEBHOOK_PATH. Only this path is exposed, so the metrics stay private.
  path: /api/github/webhooks
  tlsSecret: talos-chatops-bot-tls

serviceMonitor:
  enabled: false
