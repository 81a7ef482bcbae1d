machine: {sysctls: {vm.swappiness: ""}}
