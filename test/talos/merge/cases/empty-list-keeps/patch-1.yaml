machine: {network: {nameservers: []}}
