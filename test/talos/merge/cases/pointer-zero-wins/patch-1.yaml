machine: {network: {kubespan: {mtu: 0}}}
