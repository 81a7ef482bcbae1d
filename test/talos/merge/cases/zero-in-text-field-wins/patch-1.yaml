machine: {token: 0}
