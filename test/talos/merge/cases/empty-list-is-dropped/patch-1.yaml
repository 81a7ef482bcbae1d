machine: {env: {}, certSANs: []}
