cluster: {ca: {crt: YWJj, key: ZGVm}}
