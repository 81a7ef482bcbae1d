machine:
    type: worker
    sysctls:
        a: "1"
        b: "2"
