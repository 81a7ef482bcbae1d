clusters:
  main:
    context: main
    environment: talos-main
    talosVersion: v1.13.8
    config:
      base: talos/machineconfig.yaml.j2
      patches: ["talos/{role}.yaml.j2", "talos/nodes/{node}.yaml.j2", "talos/extra/{node}.yaml.j2?"]
      schematic: talos/nodes/{node}.schematic.yaml.j2
      roleNames: { controlplane: control-plane, worker: workers }
      variables:
        IS_CONTROLLER: "{{ 'true' if node.role == 'controlplane' else '' }}"
        SCHEMATIC: "{{ node.schematic }}"
      definitions: { schematic: "{{ node.schematic }}" }
      strict: true
    nodes:
      talos-m01: { address: 192.0.2.1, role: controlplane, variables: { IS_NVIDIA: "true" } }
      talos-m02: { address: "2001:db8::2" }
      talos-m03:
    factory: https://factory.example.com/
    secrets:
      akeyless: { gateway: https://api.akeyless.io, accessId: p-1234, accessType: github, audience: akeyless }
      onepassword: { host: http://connect.example.com:8080 }
      file: { directory: secrets }
      environment: [REGISTRY_PASSWORD]
      commands: { sops: [sops, decrypt, --output-type, json, talos/secrets.sops.yaml] }
      commandEnvironment: [AWS_PROFILE]
    checks:
      - { apiVersion: ceph.rook.io/v1, kind: CephCluster, namespace: rook-ceph, expr: "status.ceph.health in ['HEALTH_OK']", timeout: 10m }
      - apiVersion: apps/v1
        kind: Deployment
        labelSelector: { matchLabels: { app: web }, matchExpressions: [{ key: tier, operator: NotIn, values: [test] }] }
        expr: status.readyReplicas == status.replicas
        description: Web is up
    approvals: { change: comment, destroy: environment }
    permissions:
      - { commands: [destroy], role: admin }
      - { commands: [upgrade], nodes: controlplane, users: [octocat], teams: [example/platform] }
      - { role: write }
    snapshots: { directory: /backup, recipients: [age1qqqqqqqqqqqq], beforeControlPlanes: false }
    windows: [{ days: [sat, sun], from: "02:00", to: "05:00", timezone: Europe/Berlin }]
    operations: { lockNamespace: talos-system, drain: false, drainExclude: [app=db], drainDelete: [app=cache], exclude: ["*-m02"], mayBeOff: [talos-m03], drainTimeout: 5m, rebootMode: powercycle, restartTimeout: 8m, rebootTimeout: 20m, installTimeout: 1h30m, stabilization: 1m, autoRevert: false, maxUnavailable: 25%, topologyKey: topology.kubernetes.io/zone }
bot: { appId: 123456, workflow: talos.yaml }
