owner: someone
overlay:
    image: siderolabs/sbc-raspberrypi
    name: rpi_generic
    options:
        Beta:
            a: []
            b: {}
            c: yesterday
        alpha:
            - a
            - 2
            - true
        none: null
        text: "2"
        z: 1
customization:
    embeddedMachineConfiguration: short
    extraKernelArgs:
        - -selinux
        - net.ifnames=0
        - 8250.nr_uarts=4
        - "true"
        - null_blk.x=1
        - "5"
        - ""
    meta:
        - key: 10
          value: "12"
        - key: 0
          value: ""
    systemExtensions:
        officialExtensions:
            - siderolabs/i915
            - siderolabs/util-linux-tools
    bootloader: sd-boot
    secureboot:
        enrollKeys: force
        includeWellKnownCertificates: true
    diskImage:
        sectorSize: 4096
