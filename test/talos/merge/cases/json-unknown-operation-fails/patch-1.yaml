[{"op": "merge", "path": "/machine/type"}]
