machine: {kernel: {modules: [{name: a, $patch: delete}]}}
