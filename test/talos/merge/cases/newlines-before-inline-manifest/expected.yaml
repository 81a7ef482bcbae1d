machine: {type: worker}
cluster:
  inlineManifests:
    - contents: "a: 1\n"
