machine: {sysctls: {b: {$patch: delete}}}
