# yaml-language-server: $schema=../../../docs/settings.schema.json
clusters:
  main:
    context: main
    environment: talos-main
    config:
      topf: talos/topf.yaml
