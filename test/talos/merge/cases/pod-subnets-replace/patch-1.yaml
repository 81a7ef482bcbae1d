cluster: {network: {podSubnets: [10.42.0.0/16]}}
