apiVersion: v1alpha1
kind: LinkConfig
name: eth0
routes:
  - {gateway: 192.0.2.1}
  - {gateway: 192.0.2.2, table: 100}
