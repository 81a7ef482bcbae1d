machine: {registries: {mirrors: {docker.io: {endpoints: [https://a]}}}}
