machine:
  type: worker
  files:
    - content: "a\nb"
