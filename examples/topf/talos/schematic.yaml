customization:
  systemExtensions:
    officialExtensions:
      - siderolabs/intel-ucode
