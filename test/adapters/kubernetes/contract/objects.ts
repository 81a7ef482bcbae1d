/** Objects for the contract's tests. Without a namespace, the scene's client puts them into its own. */
import { expect } from "vitest";
import type { ManifestObject } from "../../../../src/health/probes.ts";
import type { TestNamespace } from "./open-namespace.ts";

type Texts = Readonly<Record<string, string>>;

export const configMap = (name: string, data: Texts = {}, metadata: object = {}) => ({
  apiVersion: "v1",
  kind: "ConfigMap",
  metadata: { name, ...metadata },
  data,
});

export const budget = (name: string, app: string, limits: Readonly<Record<string, string | number>>) => ({
  apiVersion: "policy/v1",
  kind: "PodDisruptionBudget",
  metadata: { name },
  spec: { ...limits, selector: { matchLabels: { app } } },
});

/** Its pods run only on the nodes of the test that has this namespace. */
export function workload(
  { namespace }: Pick<TestNamespace, "namespace">,
  kind: string,
  name: string,
  spec: object = {},
) {
  const pod = { nodeSelector: { test: namespace }, containers: [{ name, image: `example.org/${name}:1` }] };
  const template = { metadata: { labels: { app: name } }, spec: pod };
  return {
    apiVersion: "apps/v1",
    kind,
    metadata: { name, namespace },
    spec: { ...spec, selector: { matchLabels: { app: name } }, template },
  };
}

export const deployment = (scene: Pick<TestNamespace, "namespace">, name: string, replicas: number) =>
  workload(scene, "Deployment", name, { replicas });

const anyFields = { type: "object", "x-kubernetes-preserve-unknown-fields": true };

/** Defines the kind `Thing` in a group that only this test uses. */
export function definition({ namespace }: Pick<TestNamespace, "namespace">, openAPIV3Schema: object = anyFields) {
  const group = `${namespace}.example.org`;
  return {
    apiVersion: "apiextensions.k8s.io/v1",
    kind: "CustomResourceDefinition",
    metadata: { name: `things.${group}` },
    spec: {
      group,
      names: { kind: "Thing", plural: "things" },
      scope: "Namespaced",
      versions: [{ name: "v1", served: true, storage: true, schema: { openAPIV3Schema } }],
    },
  };
}

/** Applies `definition` and waits until its kind is served. Returns a function that builds objects of that kind. */
export async function defineThings(scene: TestNamespace) {
  const { spec } = await scene.apply(definition(scene));
  const apiVersion = `${spec.group}/v1`;
  await expect.poll(async () => (await scene.send("GET", `/apis/${apiVersion}`)).text).toContain('"things"');

  return (name: string, namespace = scene.namespace): ManifestObject => ({
    apiVersion,
    kind: "Thing",
    metadata: { name, namespace },
  });
}
