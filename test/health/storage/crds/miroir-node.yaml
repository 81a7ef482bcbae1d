# The names and types of the fields that our stand-in uses, from home-operations/miroir 0.12.17
# (config/crd/bases/miroir.home-operations.com_miroirnodes.yaml), which is licensed under AGPL-3.0.
apiVersion: miroir.home-operations.com/v1alpha1
kind: MiroirNode
schema:
  type: object
  properties:
    metadata:
      type: object
    spec:
      type: object
      properties:
        pools:
          type: array
          minItems: 1
          maxItems: 32
          items:
            type: object
            properties:
              name:
                type: string
              loopfile:
                type: object
                properties:
                  baseDir:
                    type: string
                    maxLength: 256
                required:
                  - baseDir
            required:
              - name
      required:
        - pools
