machine:
  files:
    - content: |
        a
        b