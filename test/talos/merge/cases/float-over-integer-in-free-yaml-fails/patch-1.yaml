machine: {kubelet: {extraConfig: {ratio: 1.5}}}
