machine: {kernel: {modules: [{name: nvidia}, {name: nvme_tcp}]}}
