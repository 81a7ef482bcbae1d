machine:
    type: worker
    token: new
