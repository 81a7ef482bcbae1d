machine: {registries: {mirrors: {$patch: delete}}}
