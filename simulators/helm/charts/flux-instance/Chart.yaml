apiVersion: v2
name: flux-instance
description: Flux after its first reconciliation. No controller runs, so the chart writes the status.
version: 1.0.0
