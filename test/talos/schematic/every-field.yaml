customization:
  diskImage: { sectorSize: 4096 }
  secureboot: { includeWellKnownCertificates: true, enrollKeys: force }
  bootloader: SD-Boot
  systemExtensions:
    officialExtensions: [siderolabs/i915, siderolabs/util-linux-tools]
  meta:
    - { value: 12, key: 10 }
    - { key: 0 }
  extraKernelArgs: [-selinux, net.ifnames=0, 8250.nr_uarts=4, "true", null_blk.x=1, 5, ""]
  embeddedMachineConfiguration: short
overlay:
  options: { z: 1, alpha: [a, 2, true], Beta: { c: yesterday, b: {}, a: [] }, text: "2", none: null }
  name: rpi_generic
  image: siderolabs/sbc-raspberrypi
owner: someone
