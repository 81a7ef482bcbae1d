machine:
    type: worker
