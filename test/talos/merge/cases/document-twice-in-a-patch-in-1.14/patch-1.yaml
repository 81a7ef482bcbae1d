machine: {token: a}
---
machine: {type: controlplane}
