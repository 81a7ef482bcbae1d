apiVersion: v1alpha1
kind: KmsgLogConfig
name: remote
url: tcp://a:b@10.0.0.1:5555
