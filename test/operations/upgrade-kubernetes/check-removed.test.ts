import { describe, expect, it } from "vitest";
import type { Node } from "../../../src/desired/cluster/cluster.ts";
import { checkRemoved } from "../../../src/operations/upgrade-kubernetes/gate-upgrade.ts";
import { parseMachineConfig } from "../../../src/talos/tree/machine-config.ts";
import { versionedConfig } from "../../support/world/sync-configs.ts";

const { signal } = new AbortController();
const none = { resources: async () => [] };

/** Checks an upgrade of a node whose config has one more line in a component's section. */
async function check(section: string, line: string, versions: { from: string; to: string; kubernetes?: string }) {
  const { from, to, kubernetes = from } = versions;
  const text = versionedConfig({ kubernetes }).replace(`  ${section}:\n`, `$&    ${line}\n`);
  const node = { name: "m1", role: "controlplane" } as Node; // Only these two are read.
  return checkRemoved(from, to, [{ node, config: parseMachineConfig(text, { file: "m1" }) }], none, { signal });
}

describe("checkRemoved()", () => {
  it.each([
    {
      name: "a flag of the kubelet",
      section: "kubelet",
      line: "extraArgs: { pod-infra-container-image: x }",
      versions: { from: "v1.34.1", to: "v1.35.0" },
      found: "m1: kubelet: flag --pod-infra-container-image",
    },
    {
      name: "a feature gate in the kubelet's config",
      section: "kubelet",
      line: "extraConfig: { featureGates: { UserNamespacesPodSecurityStandards: true } }",
      versions: { from: "v1.34.1", to: "v1.35.0" },
      found: "m1: kubelet: feature gate UserNamespacesPodSecurityStandards",
    },
    {
      name: "a feature gate of a kubelet that was left behind",
      section: "kubelet",
      line: "extraArgs: { feature-gates: AppArmor=true }",
      versions: { from: "v1.34.1", to: "v1.34.1", kubernetes: "v1.32.1" },
      found: "m1: kubelet: feature gate AppArmor",
    },
    {
      name: "a feature gate among others",
      section: "proxy",
      line: 'extraArgs: { feature-gates: "A=true,AppArmor=true" }',
      versions: { from: "v1.32.1", to: "v1.33.0" },
      found: "m1: kube-proxy: feature gate AppArmor",
    },
    {
      name: "an admission plugin",
      section: "apiServer",
      line: 'extraArgs: { enable-admission-plugins: "NodeRestriction,SecurityContextDeny" }',
      versions: { from: "v1.29.1", to: "v1.30.0" },
      found: "m1: kube-apiserver: admission plugin SecurityContextDeny",
    },
  ])("finds $name", async ({ section, line, versions, found }) => {
    expect(await check(section, line, versions)).toMatchObject([
      { code: "kubernetes_removed_feature", severity: "error", evidence: [found] },
    ]);
  });

  it.each([
    { name: "within a minor version", from: "v1.34.1", to: "v1.34.2" },
    { name: "into a version that still has it", from: "v1.33.1", to: "v1.34.0" },
    { name: "if the component runs with it, whatever our table says", from: "v1.35.1", to: "v1.36.0" },
  ])("finds nothing $name", async (versions) => {
    const line = "extraArgs: { pod-infra-container-image: x, cloud-config-file: x }";
    expect(await check("kubelet", line, versions)).toEqual([]);
  });

  it("finds objects of a removed API", async () => {
    const probe = {
      resources: async ({ kind }: { readonly kind: string }) => (kind === "PodSchedulingContext" ? [{}, {}] : []),
    };
    const findings = await checkRemoved("v1.31.0", "v1.32.0", [], probe, { signal });
    expect(findings[0]?.evidence).toEqual(["2 of PodSchedulingContext (resource.k8s.io/v1alpha3)"]);
  });
});
