machine: {kubelet: {extraArgs: {$patch: delete}}}
