machine: {kubelet: {extraConfig: {serializeImagePulls: false, maxPods: 0}}}
