machine: {kubelet: {extraConfig: {maxPods: 110}}}
