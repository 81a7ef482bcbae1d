machine: {install: {diskSelector: {size: "> 1TB"}}}
