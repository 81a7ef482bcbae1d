# The names and types of the fields that our stand-in uses, from home-operations/miroir 0.12.17
# (config/crd/bases/miroir.home-operations.com_miroirvolumes.yaml), which is licensed under AGPL-3.0.
apiVersion: miroir.home-operations.com/v1alpha1
kind: MiroirVolume
schema:
  type: object
  properties:
    metadata:
      type: object
    spec:
      type: object
      properties:
        sizeBytes:
          type: integer
          format: int64
          minimum: 1
        quorumPolicy:
          type: string
          enum:
            - last-man-standing
            - freeze
        drbd:
          type: object
          properties:
            port:
              type: integer
              format: int32
              minimum: 1024
            sharedSecret:
              type: string
              maxLength: 64
          required:
            - port
        replicas:
          type: array
          minItems: 1
          maxItems: 3
          items:
            type: object
            properties:
              node:
                type: string
              diskless:
                type: boolean
              backend:
                type: string
                enum:
                  - lvmthin
                  - zfs
                  - loopfile
              pool:
                type: string
            required:
              - node
      required:
        - replicas
        - sizeBytes
    status:
      type: object
      properties:
        phase:
          type: string
        activated:
          type: boolean
        perNode:
          type: object
          additionalProperties:
            type: object
            properties:
              deviceCreated:
                type: boolean
              diskState:
                type: string
              connected:
                type: boolean
              splitBrain:
                type: boolean
              diskFailed:
                type: boolean
              message:
                type: string
              primarySince:
                type: string
                format: date-time
              lastProbedAt:
                type: string
                format: date-time
            required:
              - deviceCreated
  required:
    - spec
