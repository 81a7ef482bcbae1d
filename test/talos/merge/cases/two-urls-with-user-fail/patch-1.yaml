apiVersion: v1alpha1
kind: KmsgLogConfig
name: remote
url: tcp://c:d@10.0.0.2:5555
