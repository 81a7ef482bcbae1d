[{"op": "test", "path": "/machine/type", "value": "controlplane"}]
