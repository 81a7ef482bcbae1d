apiVersion: v1alpha1
kind: ExtensionServiceConfig
name: nut-client
configFiles:
  - content: MONITOR b
    mountPath: /usr/local/etc/nut/upsmon.conf
  - content: more
    mountPath: /usr/local/etc/nut/other.conf
environment: [B=2]
