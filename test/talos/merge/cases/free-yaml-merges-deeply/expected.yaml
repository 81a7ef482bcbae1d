machine:
    kubelet:
        extraConfig:
            evictionHard:
                memory.available: 100Mi
                nodefs.available: 10%
            allowedUnsafeSysctls:
                - a
                - b
            serializeImagePulls: false
