apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: flux-system
spec:
  sourceRef: { kind: GitRepository, name: flux-system }
status:
  conditions: [{ type: Ready, status: "True" }]
