# A comment
text: "say \"hi\" \\ #é"
lines: |
  one
  two
digits: "1500"
values:
  # A comment in a list
  - 1500
  - -1.5
  - true
  - ""
  - null
  - a/b c: nested
open_unencrypted: [0x10, 1.50, 1e-7, false, word]
---
text: second document
