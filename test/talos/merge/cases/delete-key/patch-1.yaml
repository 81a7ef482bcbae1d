machine: {network: {hostname: {$patch: delete}}}
