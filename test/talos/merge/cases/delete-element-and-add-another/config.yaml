machine: {files: [{path: /a, content: x}, {path: /b, content: y}]}
