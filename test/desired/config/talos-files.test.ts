import { describe, expect, it } from "vitest";
import { mayBeTalosFile, talosFileKind } from "../../../src/desired/config/talos-files.ts";

describe("talosFileKind()", () => {
  it.each([
    ["infra/all.yaml", "machine:\n  time:\n    disabled: true\n", "config"],
    ["infra/cni.yml", "cluster:\n  network:\n    cni:\n      name: none\n", "config"],
    ["infra/dns.yaml", "cluster:\n  coreDNS:\n    disabled: true\n", "config"],
    ["infra/metrics.yaml", "cluster:\n  etcd:\n    extraArgs: {}\n", "config"],
    ["talos/a.yaml", "machine:\n  install: {}\nclustr:\n  proxy: {}\n", "config"],
    ["a.yaml.j2", "{% if a %}\napiVersion: v1alpha1\nkind: HostnameConfig\n{% endif %}\n", "config"],
    ["tf/node.tftpl", "machine:\n%{ if a }\n  type: worker\n%{ endif }\n", "config"],
    ["a.json", '[{"op": "remove", "path": "/cluster/proxy"}]', "config"],
    ["patches/a.json", '{\n  "machine": {\n    "install": {}\n  }\n}', "config"],
    ["image.yaml", "customization:\n  extraKernelArgs: []\n", "schematic"],
    ["bundle.yaml", "cluster:\n  id: a\ntrustdinfo:\n  token: b\n", "secrets"],
    ["admin.yaml", "context: a\ncontexts:\n  a:\n    endpoints: []\n", "secrets"],
    ["talsecret.sops.yaml", "", "secrets"],
    ["a/talconfig.yaml", "nodes: []\n", "values"],
    ["talos/nodes/a.yaml", "disk: /dev/sda\n", "values"],
    ["talos/upgrade.yaml", "apiVersion: tuppr.home-operations.com/v1alpha1\nkind: TalosUpgrade\n", "tuppr"],
    ["talos/cilium-values.yaml", "cluster:\n  name: a\ncni:\n  exclusive: false\n", undefined],
    ["apps/db.yaml", "cluster:\n  instances: 3\n", undefined],
    ["apps/flux.yaml", "apiVersion: a.io/v1\nspec:\n  patch: |\n    - path: /cluster/name\n", undefined],
    ["talos/README.md", "machine:\n  type: worker\n", undefined],
  ])("takes %s with %j for %s", (path, text, kind) => {
    expect(talosFileKind(path, text)).toBe(kind);
  });
});

describe("mayBeTalosFile()", () => {
  it.each(["README.md", ".github/workflows/talos.yaml", "apps/a/helmrelease.yaml", "talos/.sops.yaml", "a.png"])(
    "rules out %s",
    (path) => expect(mayBeTalosFile(path)).toBe(false),
  );
});
