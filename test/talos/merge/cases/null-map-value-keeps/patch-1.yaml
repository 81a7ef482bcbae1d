machine: {registries: {mirrors: {docker.io: null}}}
