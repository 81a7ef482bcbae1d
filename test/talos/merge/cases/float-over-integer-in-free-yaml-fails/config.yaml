machine: {kubelet: {extraConfig: {ratio: 1}}}
