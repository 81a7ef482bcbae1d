cluster:
  apiServer:
    extraArgs:
      feature-gates: [A=true, B=true]
      v: "2"
