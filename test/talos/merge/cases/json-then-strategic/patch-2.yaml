machine: {sysctls: {b: "2"}}
