cluster: {network: {serviceSubnets: []}}
