machine: {kubelet: {extraConfig: {maxPods: null}}}
