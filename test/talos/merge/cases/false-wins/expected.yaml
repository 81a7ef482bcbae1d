machine:
    install:
        wipe: false
