apiVersion: v1alpha1
kind: NetworkRuleConfig
name: kubelet
portSelector:
  ports: [10250, 4240-4245]
ingress:
  - subnet: 192.168.7.0/24
