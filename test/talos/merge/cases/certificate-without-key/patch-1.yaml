machine: {ca: {crt: Z2hp}}
