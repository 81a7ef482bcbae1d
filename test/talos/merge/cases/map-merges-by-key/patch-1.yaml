machine:
  sysctls:
    net.core.rmem_max: "2"
    net.core.wmem_max: "3"
