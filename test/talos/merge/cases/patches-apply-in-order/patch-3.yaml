machine: {certSANs: [z]}
