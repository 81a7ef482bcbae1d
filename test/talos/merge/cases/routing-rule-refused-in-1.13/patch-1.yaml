apiVersion: v1alpha1
kind: RoutingRuleConfig
name: "1000"
table: local
