apiVersion: v1alpha1
kind: NetworkDefaultActionConfig
ingress: block
