machine: {type: worker, files: []}
