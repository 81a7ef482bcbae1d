machine: {network: {kubespan: {enabled: true, mtu: 1420}}}
