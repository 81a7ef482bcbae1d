# The names and types of the fields that our stand-in uses, from cloudnative-pg/cloudnative-pg v1.30.0
# (config/crd/bases/postgresql.cnpg.io_clusters.yaml), which is licensed under Apache-2.0.
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
schema:
  type: object
  properties:
    metadata:
      type: object
    spec:
      type: object
      properties:
        instances:
          type: integer
          minimum: 1
      required:
        - instances
    status:
      type: object
      properties:
        currentPrimary:
          type: string
        targetPrimary:
          type: string
        readyInstances:
          type: integer
  required:
    - metadata
    - spec
