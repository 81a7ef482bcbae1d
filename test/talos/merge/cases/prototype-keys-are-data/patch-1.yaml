machine: {sysctls: {__proto__: "2", constructor: "3"}}
