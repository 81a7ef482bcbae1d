/** Where a node would look for an image. The expected URLs follow `RegistryHosts` of Talos 1.14. */
import { expect, it } from "vitest";
import { stringify } from "yaml";
import { listMirrorUrls } from "../../src/health/node-probes/mirrors.ts";
import { parseImageReference } from "../../src/talos/images/image-reference.ts";
import { parseMachineConfig } from "../../src/talos/tree/machine-config.ts";

const classic = (mirrors: object) => ({ version: "v1alpha1", machine: { registries: { mirrors } } });
const document = (name: string, endpoint: object) => ({
  ...{ apiVersion: "v1alpha1", kind: "RegistryMirrorConfig" },
  ...{ name, endpoints: [endpoint], skipFallback: true },
});
const only = (url: string, overridePath = false) => ({ endpoints: [url], skipFallback: true, overridePath });
const nginx = "library/nginx/manifests/1?ns=docker.io";

it.each([
  { config: classic({ "docker.io": only("http://m.test/") }), urls: [`http://m.test/v2/${nginx}`] },
  { config: classic({ "docker.io": only("http://m.test/v2") }), urls: [`http://m.test/v2/${nginx}`] },
  { config: classic({ "docker.io": only("http://m.test/v2/hub", true) }), urls: [`http://m.test/v2/hub/${nginx}`] },
  { config: classic({ "*": only("http://m.test/hub") }), urls: [`http://m.test/hub/v2/${nginx}`] },
  { config: classic({ "*": only("http://m.test"), "docker.io": { endpoints: ["http://m.test"] } }), urls: [] },
  { config: classic({ "ghcr.io": only("http://m.test") }), urls: [] },
  { config: classic({ "*": only("http://m.test/admin#") }), urls: [] },
  { config: document("*", { url: "http://m.test/admin?a=" }), urls: [] },
  { config: document("docker.io", { url: "http://m.test" }), urls: [`http://m.test/v2/${nginx}`] },
  { config: document("*", { url: "http://m.test/hub", overridePath: true }), urls: [`http://m.test/hub/${nginx}`] },
])("has only $urls", ({ config, urls }) => {
  const image = parseImageReference("nginx:1");
  expect(image && listMirrorUrls(parseMachineConfig(stringify(config), { file: "m1.yaml" }), image)).toEqual(urls);
});
