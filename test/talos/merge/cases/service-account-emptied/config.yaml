cluster: {serviceAccount: {key: YWJj}}
