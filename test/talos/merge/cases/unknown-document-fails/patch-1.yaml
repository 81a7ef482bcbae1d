sysctls: {a: b}
