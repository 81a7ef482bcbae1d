machine: {sysctls: {a: "2"}, certSANs: [y]}
