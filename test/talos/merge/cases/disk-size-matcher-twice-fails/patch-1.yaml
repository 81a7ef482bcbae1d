machine: {install: {diskSelector: {size: "> 2TB"}}}
