apiVersion: v1alpha1
kind: HostnameConfig
$patch: delete
