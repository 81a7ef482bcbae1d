machine: {time: {bootTimeout: ""}, features: {kubePrism: {port: ""}}}
