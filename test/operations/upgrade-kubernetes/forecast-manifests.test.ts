import { describe, expect, it } from "vitest";
import { createProposalMarker } from "../../../src/diff/limit-guesses.ts";
import { forecastManifests } from "../../../src/operations/upgrade-kubernetes/forecast-manifests.ts";
import { mapChildren } from "../../../src/talos/tree/config-node.ts";
import { parseMachineConfig } from "../../../src/talos/tree/machine-config.ts";
import { joinPieces, Secret } from "../../../src/talos/tree/secret.ts";

const parse = (text: string) => parseMachineConfig(text, { file: "config" });
const live = parse("cluster: { extraManifests: [https://example.test/v1] }\n");
const current = ["10-kube-proxy", "11-core-dns", "99-https://example.test/v1"].map((id) => ({ id, objects: [] }));

/** An inline manifest that has a resolved secret between two texts. */
function withSecret(before: string, after: string) {
  const pieces = [{ text: before }, { text: "pin", reference: "ak://talos/PIN" }, { text: after }];
  const value = new Secret(joinPieces(pieces), ["ak://talos/PIN"], pieces);
  const { documents } = parse("apiVersion: v1alpha1\nkind: KubeInlineManifestConfig\nname: app\nmanifest: text\n");
  return {
    documents: documents.map(({ id, root }) => ({
      id,
      root: mapChildren(root, (node) => (node.kind === "scalar" && node.text === "text" ? { ...node, value } : node)),
    })),
  };
}

describe("forecastManifests()", () => {
  it("doesn't tell a pull request that it has guessed an object", () => {
    const objects = [{ apiVersion: "v1", kind: "Secret", metadata: { name: "app" }, data: { a: "pin" } }];
    const guess = parse(`cluster: { inlineManifests: [{ name: app, contents: '${JSON.stringify(objects[0])}' }] }`);
    const configs = { live: withSecret("", ""), desired: createProposalMarker([])(guess) };
    const [manifest] = forecastManifests([{ id: "99-app", objects }], { proxyImage: undefined, configs });
    expect(manifest?.edited).toEqual(objects);
  });

  it.each([
    { place: "value", before: "{ apiVersion: v1, kind: Secret, metadata: { name: app }, data: { a: ", names: ["app"] },
    { place: "name", before: "{ apiVersion: v1, kind: Secret, metadata: { name: ", names: [] },
    { place: "broken manifest", before: "[ ", names: [] },
  ])("doesn't read a secret in a $place", ({ before, names }) => {
    const configs = { live, desired: withSecret(before, " } }") };
    const [manifest] = forecastManifests([], { proxyImage: undefined, configs });
    expect(manifest?.objects.map(({ metadata }) => metadata.name)).toEqual(names);
    expect(JSON.stringify(manifest)).not.toContain("pin");
  });

  it.each([
    { url: "v1", more: "clusterName: main", unknown: [] },
    { url: "v2", more: "", unknown: ["99-https://example.test/v1"] },
    { url: "v1", more: "coreDNS: { image: dns }, proxy: { disabled: true }", unknown: ["11-core-dns"] },
  ])("can't predict $unknown with $url $more", ({ url, more, unknown }) => {
    const desired = parse(`cluster: { extraManifests: [https://example.test/${url}], ${more} }\n`);
    const manifests = forecastManifests(current, { proxyImage: undefined, configs: { live, desired } });
    expect(manifests.filter(({ unknownUntil }) => unknownUntil).map(({ id }) => id)).toEqual(unknown);
  });
});
