machine:
    kernel:
        modules:
            - name: b
            - name: a
