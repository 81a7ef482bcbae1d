machine: { certSANs: [z.yaml] }
