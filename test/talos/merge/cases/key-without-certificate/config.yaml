cluster: {etcd: {ca: {crt: YWJj, key: ZGVm}}}
