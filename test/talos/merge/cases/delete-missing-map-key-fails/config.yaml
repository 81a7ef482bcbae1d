machine: {sysctls: {a: "1"}}
