machine: {time: {bootTimeout: 2m0s}}
