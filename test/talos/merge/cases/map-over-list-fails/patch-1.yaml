machine: {network: {nameservers: {a: b}}}
