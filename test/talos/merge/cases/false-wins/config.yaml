machine: {install: {wipe: true}}
