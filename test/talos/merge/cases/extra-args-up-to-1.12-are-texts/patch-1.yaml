cluster: {apiServer: {extraArgs: {v: "", w: 0}}}
