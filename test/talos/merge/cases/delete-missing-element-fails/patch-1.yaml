machine: {network: {interfaces: [{interface: eth9, $patch: delete}]}}
