[{"op": "test", "path": "/machine/type", "value": "worker"},
 {"op": "add", "path": "/machine/certSANs/1", "value": "x"},
 {"op": "replace", "path": "/machine/sysctls/a~1b", "value": "2"},
 {"op": "remove", "path": "/machine/certSANs/0"},
 {"op": "copy", "from": "/machine/network/hostname", "path": "/machine/token"},
 {"op": "move", "from": "/machine/network/hostname", "path": "/machine/certSANs/-"}]
