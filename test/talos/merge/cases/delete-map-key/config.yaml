machine: {sysctls: {net.core.rmem_max: "1", b: "2"}}
