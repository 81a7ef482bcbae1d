[{"op": "remove", "path": "/machine/type"}]
