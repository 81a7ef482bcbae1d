machine: { certSANs: [a.yaml] }
