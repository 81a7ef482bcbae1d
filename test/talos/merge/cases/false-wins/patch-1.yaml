machine: {install: {wipe: false}}
