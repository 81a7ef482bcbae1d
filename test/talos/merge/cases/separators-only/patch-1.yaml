---
---
machine:
