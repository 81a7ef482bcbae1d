machine: {network: null, type: ~}
