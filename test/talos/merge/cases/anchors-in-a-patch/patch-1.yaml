machine:
  nodeLabels: &labels
    tier: gpu
  nodeAnnotations:
    <<: *labels
    extra: "1"
