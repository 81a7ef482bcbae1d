apiVersion: v1alpha1
kind: ExtensionServiceConfig
name: nut-client
configFiles:
  - content: MONITOR a
    mountPath: /usr/local/etc/nut/upsmon.conf
environment: [A=1]
