machine: {certSANs: [a, b]}
