machine: {network: {nameservers: [1.1.1.1]}}
