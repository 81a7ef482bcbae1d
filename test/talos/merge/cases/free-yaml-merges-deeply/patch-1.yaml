machine: {kubelet: {extraConfig: {evictionHard: {nodefs.available: 10%}, allowedUnsafeSysctls: [b], serializeImagePulls: false}}}
