machine: {kubelet: {extraConfig: {serializeImagePulls: true, maxPods: 110}}}
