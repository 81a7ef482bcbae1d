cluster: { id: the-id, secret: the-secret }
secrets: { bootstraptoken: boot.token, secretboxencryptionsecret: the-box }
trustdinfo: { token: trustd.token }
certs:
  etcd: { crt: LS0tLS1CRUdJTiBldGNkIGNydC0tLS0tCg==, key: LS0tLS1CRUdJTiBldGNkIGtleS0tLS0tCg== }
  k8s: { crt: LS0tLS1CRUdJTiBrOHMgY3J0LS0tLS0K, key: LS0tLS1CRUdJTiBrOHMga2V5LS0tLS0K }
  k8saggregator: { crt: LS0tLS1CRUdJTiBrOHNhZ2dyZWdhdG9yIGNydC0tLS0tCg==, key: LS0tLS1CRUdJTiBrOHNhZ2dyZWdhdG9yIGtleS0tLS0tCg== }
  os: { crt: LS0tLS1CRUdJTiBvcyBjcnQtLS0tLQo=, key: LS0tLS1CRUdJTiBvcyBrZXktLS0tLQo= }
  k8sserviceaccount: { key: LS0tLS1CRUdJTiBhY2NvdW50LS0tLS0K }
