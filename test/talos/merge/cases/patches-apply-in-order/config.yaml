machine: {type: worker, sysctls: {a: "0"}}
