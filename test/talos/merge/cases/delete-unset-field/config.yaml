machine: {type: worker, kubelet: {}}
