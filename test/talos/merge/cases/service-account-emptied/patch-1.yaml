cluster: {serviceAccount: {}}
