/** The same change gets the same verdict, whether the root document has the field or a document of its own. */
import { describe, expect, test } from "vitest";
import { compareConfigs } from "../../src/diff/compare-configs.ts";
import { findDangers } from "../../src/diff/dangers/find-dangers.ts";
import { findDelays } from "../../src/diff/delayed-changes.ts";
import { expectEffects } from "../../src/diff/effects.ts";
import { forecastRestarts } from "../../src/diff/forecast-restarts.ts";
import type { Field } from "../../src/talos/fields/field.ts";
import { findField } from "../../src/talos/fields/find-field.ts";
import { formPairs } from "../../src/talos/forms/effective-config.ts";
import { parseMachineConfig } from "../../src/talos/tree/machine-config.ts";

/** Values by path. A path that starts with a kind is in that document. */
type Fields = Readonly<Record<string, unknown>>;
type Write = (value: unknown) => Fields;

const version = "v1.14.1";
const node = { name: "m1", role: "controlplane", address: "192.0.2.11" } as const;

function toConfig(fields: Fields) {
  const tree: Record<string, object> = {};
  for (const [path, value] of Object.entries({ "machine.type": node.role, ...fields })) {
    const [last = "", ...parents] = path.split(".").toReversed();
    const parent = parents.reduceRight(
      (map, key) => Object.assign(map, { [key]: map[key] ?? {} })[key] as typeof tree,
      tree,
    );
    Object.assign(parent, { [last]: value });
  }
  const { machine, cluster, ...others } = tree;
  const documents = Object.entries(others).map(([kind, body]) => ({ apiVersion: "v1alpha1", kind, ...body }));
  return parseMachineConfig([{ machine, cluster }, ...documents].map((one) => JSON.stringify(one)).join("\n---\n"), {
    file: "m1.yaml",
  });
}

function judge(before: Fields, after: Fields) {
  const [live, config] = [toConfig(before), toConfig(after)];
  const documents = compareConfigs(config, live);
  const current = { config: live, hostname: node.name, version, platform: "metal" };
  const { dangers, grants } = findDangers(node, current, {
    config,
    bootConfig: config,
    image: undefined,
    schematic: undefined,
  });
  const { names, unverified } = expectEffects(documents, { ...current, role: node.role, awaitsImage: false });
  return {
    risks: [...new Set([...dangers, ...grants].map(({ rule }) => rule.change))],
    restarts: forecastRestarts(documents, node.role).toSorted(),
    delays: [...new Set(findDelays(documents, version).map(({ waitsFor }) => waitsFor))].sort(),
    effects: names.toSorted(),
    isVerified: unverified.length === 0,
  };
}

/** The keys of free maps that a rule looks at, and one that none does. */
const keys =
  `other api-audiences service-account-issuer secure-port etcd-prefix cluster-cidr controllers oidc-issuer-url
  hostname-override register-with-taints registerWithTaints staticPodURL net/ipv6/conf/all/disable_ipv6`.split(/\s+/);

/** Lists edits of each value below a field, as the field before and after. */
function listEdits(field: Field | undefined): readonly (readonly unknown[])[] {
  const below = (key: string, child: Field) => listEdits(child).map((edit) => edit.map((value) => ({ [key]: value })));
  switch (field?.kind) {
    case "object":
      return [...field.fields].flatMap(([key, child]) => below(key, child));
    case "map":
      return keys.flatMap((key) => below(key, field.item));
    case "list":
      return listEdits(field.item).map((edit) => edit.map((value) => [value]));
    case "bool":
      return [
        [true, false],
        [false, true],
      ];
    case "int":
      return [[1000, 2000]];
    default:
      return [["a.test/one", "b.test/two"]];
  }
}

const conversions = {
  same: (value: unknown) => value,
  negated: (value: unknown) => !value,
  addresses: (value: unknown) => (value as string[]).map((address) => ({ address })),
};

const movedFields = formPairs.flatMap(({ kinds: [kind], moves = [] }) => {
  const implied = Object.fromEntries(
    moves.flatMap((move) => (move.kind === "implied" ? [[move.from, move.value]] : [])),
  );
  return moves.flatMap((move) => {
    if (move.kind === "implied") return [];

    const inRoot: Write = (value) => ({ ...implied, [move.from]: value });
    const inDocument: Write = (value) => ({ [`${kind}.${move.to}`]: conversions[move.kind](value) });
    return { from: move.from, inRoot, inDocument };
  });
});

test.each(movedFields)("$from is judged alike in both forms", ({ from, inRoot, inDocument }) => {
  for (const [before, after] of listEdits(findField(undefined, from.split(".")))) {
    const verdict = judge(inRoot(before), inRoot(after));

    expect(judge(inDocument(before), inDocument(after)), JSON.stringify(after)).toEqual(verdict);
    // A move hides no risk of an edit that comes with it.
    expect(judge(inRoot(before), inDocument(after)).risks).toEqual(expect.arrayContaining(verdict.risks));
  }
});

const named =
  (kind: string, path: string): Write =>
  (value) => ({ [`${kind}Config.name`]: "a", [`${kind}Config.${path}`]: value });

test.each<[string, (value: string) => unknown, Write]>([
  ["machine.registries.config.a.auth.username", String, named("RegistryAuth", "username")],
  ["machine.registries.config.a.tls.ca", btoa, named("RegistryTLS", "ca")],
  ["machine.registries.mirrors.a.endpoints", (url) => [url], (url) => named("RegistryMirror", "endpoints")([{ url }])],
  [
    "machine.kernel.modules",
    (one) => [{ name: "a", parameters: [one] }],
    (one) => named("KernelModule", "parameters")([one]),
  ],
  [
    "machine.network.extraHostEntries",
    (one) => [{ ip: "a", aliases: [one] }],
    (one) => named("StaticHost", "hostnames")([one]),
  ],
  ["machine.pods", (spec) => [{ spec }], named("KubeStaticPod", "pod.spec")],
  ["cluster.inlineManifests", (contents) => [{ name: "a", contents }], named("KubeInlineManifest", "manifest")],
  ["cluster.extraManifests", (url) => [url], named("KubeExternalManifest", "url")],
  [
    "cluster.apiServer.admissionControl",
    (b) => [{ name: "a", configuration: { b } }],
    named("KubeAdmissionControl", "configuration.b"),
  ],
  [
    "cluster.apiServer.authorizationConfig",
    (b) => [{ name: "a", webhook: { b } }],
    named("KubeAuthorizer", "webhook.b"),
  ],
  ["cluster.ca.crt", btoa, (cert) => ({ "KubeAPIServerCAConfig.issuingCA.cert": cert })],
  ["cluster.aggregatorCA.crt", btoa, (cert) => ({ "KubeAggregatorCAConfig.issuingCA.cert": cert })],
])("%s is judged alike in its other shape", (path, shape, inDocument) => {
  const [before, after] = ["https://a.test", "https://b.test"];

  expect(judge(inDocument(before), inDocument(after))).toEqual(
    judge({ [path]: shape(before) }, { [path]: shape(after) }),
  );
});

describe("a flag that became a field", () => {
  const [endpoint, other] = ["https://192.0.2.10:6443", "https://other.test"];
  const base = { "cluster.controlPlane.endpoint": endpoint };
  const account = { ...base, "KubeServiceAccountConfig.issuer.issuerURL": endpoint };
  const flag =
    (name: string): Write =>
    (value) => ({ ...base, [`cluster.apiServer.extraArgs.${name}`]: value });
  const audiences: Write = (value) => ({ ...account, "KubeServiceAccountConfig.accepted.audiences": value });
  const issuers: Write = (value) => {
    const [issuerURL, ...issuers] = value as string[];
    return {
      ...base,
      KubeServiceAccountConfig: { issuer: { issuerURL }, accepted: { issuers, audiences: [endpoint] } },
    };
  };
  const anonymous: Write = (enabled) => ({ ...base, "KubeAuthenticationConfig.configuration.anonymous": { enabled } });

  test.each<[string, unknown, unknown, number, Write]>([
    ["api-audiences", [endpoint], ["vault"], 1, audiences],
    ["api-audiences", [endpoint], [endpoint, "vault"], 0, audiences],
    ["service-account-issuer", [endpoint], [other, endpoint], 1, issuers],
    ["service-account-issuer", [other, endpoint], [other], 1, issuers],
    ["service-account-issuer", [endpoint], [endpoint, other], 0, issuers],
    ["anonymous-auth", false, true, 1, anonymous],
    ["anonymous-auth", true, false, 0, anonymous],
    ["secure-port", 6443, 443, 1, (port) => ({ ...base, "KubeAPIServerConfig.apiPort": port })],
  ])("%s from %j to %j has %i risks in both", (name, before, after, count, inField) => {
    const { risks } = judge(flag(name)(before), flag(name)(after));

    expect(risks).toHaveLength(count);
    expect(judge(inField(before), inField(after)).risks).toEqual(risks);
    expect(judge(flag(name)(before), inField(before)).risks).toEqual([]);
  });

  test("differs where Talos does: only the issuer of a document is the default audience too", () => {
    const moved = { ...base, "KubeServiceAccountConfig.issuer.issuerURL": other };

    expect(judge(flag("service-account-issuer")(other), moved).risks).toEqual([expect.stringContaining("audience")]);
  });
});

describe("a danger doesn't depend on where its value came from", () => {
  const role = "node-role.kubernetes.io/control-plane";
  const schedules = { "cluster.allowSchedulingOnControlPlanes": true };
  const labelled = { "KubeNodeConfig.labels": { [role]: "" } };
  const tainted = { ...labelled, "KubeNodeConfig.taints": { [role]: "NoSchedule" } };

  test.each([
    [schedules, {}],
    [schedules, { "cluster.allowSchedulingOnControlPlanes": false }],
    [schedules, tainted],
    [labelled, tainted],
  ])("the taint from %j to %j", (before, after) => {
    expect(judge(before, after).risks).toEqual(["A control plane node becomes tainted"]);
    expect(judge(after, before).risks).toEqual([]);
  });

  test.each([
    [{ "cluster.proxy.disabled": true }, {}],
    [{ "cluster.proxy.disabled": true }, { "cluster.proxy.disabled": false }],
    [{ "cluster.coreDNS.disabled": true }, { "KubeCoreDNSConfig.enabled": true }],
    [{ "KubeCoreDNSConfig.enabled": false }, { "KubeCoreDNSConfig.enabled": true }],
  ])("a component from %j to %j", (before, after) => {
    expect(judge(before, after).risks).toEqual(["kube-proxy or CoreDNS is enabled"]);
  });
});
