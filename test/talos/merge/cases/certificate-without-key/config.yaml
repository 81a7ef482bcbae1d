machine: {type: controlplane, ca: {crt: YWJj, key: ZGVm}}
