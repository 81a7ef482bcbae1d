machine:
    kernel:
        modules:
            - name: nvme_tcp
            - name: nvidia
            - name: nvme_tcp
