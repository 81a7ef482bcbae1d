apiVersion: v1alpha1
kind: Layer2VIPConfig
name: {{ (urlParse .ClusterEndpoint).hostname }}
link: eth0
