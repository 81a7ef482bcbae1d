apiVersion: v1alpha1
kind: VolumeConfig
name: EPHEMERAL
provisioning:
    diskSelector: {}
    maxSize: 100GB
    grow: false
encryption:
    provider: luks2
    keys:
        - slot: 0
          tpm: {}
