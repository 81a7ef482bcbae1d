machine: {time: {bootTimeout: 2m0s}, features: {kubePrism: {port: 7445}}}
