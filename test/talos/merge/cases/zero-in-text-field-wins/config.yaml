machine: {token: a}
