apiVersion: v1
kind: Namespace
metadata:
  name: set-by-kustomize
  annotations:
    kustomize.toolkit.fluxcd.io/prune: disabled
