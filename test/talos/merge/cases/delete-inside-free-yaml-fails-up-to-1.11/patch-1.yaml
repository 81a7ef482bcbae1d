machine: {kubelet: {extraConfig: {a: {b: {$patch: delete}}}}}
