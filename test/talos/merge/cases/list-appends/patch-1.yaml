machine: {network: {nameservers: [9.9.9.9]}}
