machine: {certSANs: [a.example], network: {nameservers: [1.1.1.1]}}
