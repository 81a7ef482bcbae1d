apiVersion: v1alpha1
kind: ImageVerificationConfig
rules:
    - image: docker.io/library/*
      deny: true
    - image: registry.k8s.io/*
      skip: true
