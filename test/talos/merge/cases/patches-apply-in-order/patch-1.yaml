machine: {sysctls: {a: "1"}, certSANs: [x]}
