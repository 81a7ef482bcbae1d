cluster:
  inlineManifests:
    - contents: |

        a: 1
