[{"op": "add", "path": "/machine/certSANs/-1", "value": "c"}, {"op": "remove", "path": "/machine/certSANs/-3"}]
