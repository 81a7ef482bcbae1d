machine: {sysctls: {net.core.rmem_max: {$patch: delete}}}
