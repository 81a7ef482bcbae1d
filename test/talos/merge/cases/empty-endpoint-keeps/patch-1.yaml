cluster: {controlPlane: {endpoint: ""}}
