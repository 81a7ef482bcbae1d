apiVersion: v1alpha1
kind: ImageVerificationConfig
rules:
  - image: docker.io/library/*
    skip: true
    deny: false
