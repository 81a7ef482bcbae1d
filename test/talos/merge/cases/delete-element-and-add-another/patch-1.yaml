machine: {files: [{path: /a, $patch: delete}, {path: /c, content: z}]}
