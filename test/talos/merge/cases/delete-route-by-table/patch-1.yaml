apiVersion: v1alpha1
kind: LinkConfig
name: eth0
routes:
  - table: 100
    $patch: delete
