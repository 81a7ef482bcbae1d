apiVersion: v1alpha1
kind: OOMConfig
triggerExpression: "true"
cgroupRankingExpression: "1.0"
