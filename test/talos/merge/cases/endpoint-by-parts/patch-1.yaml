cluster: {controlPlane: {endpoint: "http://cluster.example"}}
