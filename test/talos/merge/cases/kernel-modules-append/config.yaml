machine: {kernel: {modules: [{name: nvme_tcp}]}}
