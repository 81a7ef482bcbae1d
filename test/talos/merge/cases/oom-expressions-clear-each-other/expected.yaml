apiVersion: v1alpha1
kind: OOMConfig
triggerExpression: "false"
