[{"op": "remove", "path": "/machine/token"}]
