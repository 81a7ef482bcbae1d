apiVersion: v1alpha1
kind: HostnameConfig
auto: "off"
hostname: m01
