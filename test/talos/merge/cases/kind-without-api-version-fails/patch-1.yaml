kind: HostnameConfig
hostname: a
