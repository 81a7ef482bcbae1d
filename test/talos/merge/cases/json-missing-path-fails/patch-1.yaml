[{"op": "add", "path": "/machine/kubelet/image", "value": "a"}]
