machine:
    sysctls:
        vm.swappiness: 0
