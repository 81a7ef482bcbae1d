apiVersion: v1alpha1
kind: HostnameConfig
auto: stable
