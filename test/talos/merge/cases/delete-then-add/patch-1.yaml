machine: {network: {nameservers: {$patch: delete}}}
