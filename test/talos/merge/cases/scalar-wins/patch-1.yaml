machine: {token: new}
