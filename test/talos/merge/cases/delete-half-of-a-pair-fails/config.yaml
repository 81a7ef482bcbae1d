machine: {ca: {crt: YWJj, key: ZGVm}}
