machine: {kubelet: {extraConfig: {evictionHard: {memory.available: 100Mi}, allowedUnsafeSysctls: [a]}}}
