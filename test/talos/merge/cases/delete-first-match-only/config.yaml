machine: {kernel: {modules: [{name: a}, {name: b}, {name: a}]}}
