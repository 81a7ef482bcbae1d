machine:
  type: worker
  sysctls:
    vm.nr_hugepages: "1024"
    net.core.rmem_max: "1"
