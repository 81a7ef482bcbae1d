machine:
    sysctls:
        vm.swappiness: 10
