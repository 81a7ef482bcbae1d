machine: {time: {bootTimeout: 0s}}
