machine:
    type: worker
    kubelet: {}
