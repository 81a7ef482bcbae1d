cluster: {ca: {crt: Z2hp, key: amts}}
