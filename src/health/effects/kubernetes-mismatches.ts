/** Checks the objects that Talos writes to Kubernetes: the node's own Node, and the bootstrap manifests. */
import * as z from "zod/mini";
import { type Mismatch, type MismatchSource, openMismatch, readResources } from "./mismatch.ts";

const entrySchema = z.object({ key: z.string(), value: z._default(z.string(), ""), effect: z.optional(z.string()) });
const texts = z._default(z.record(z.string(), z.string()), {});
const nodeSchema = z.object({
  metadata: z.object({ labels: texts, annotations: texts }),
  spec: z._default(z.object({ taints: z.optional(z.array(entrySchema)) }), {}),
});

type Entry = z.infer<typeof entrySchema>;

/**
 * Compares the Node's labels, annotations and taints with those that Talos wants.
 *
 * Talos leaves an entry alone if another manager has set it to a different value.
 * See Talos v1.13.9, internal/app/machined/pkg/controllers/k8s/node_apply.go.
 */
export async function findNodeMismatches(source: MismatchSource): Promise<readonly Mismatch[]> {
  const { facts, kubernetes, signal } = source;
  if (kubernetes === undefined || facts.kubernetesName === undefined) return [];

  const [found] = await kubernetes.resources(
    { apiVersion: "v1", kind: "Node", name: facts.kubernetesName },
    { signal },
  );
  if (found === undefined) return [];

  const { metadata, spec } = nodeSchema.parse(found);
  const compare = async (what: "label" | "annotation" | "taint", type: string, live: readonly Entry[]) => {
    const wanted = await readResources(source, `k8s/${type}.k8s.talos.dev`, entrySchema);
    const owned = parseOwned(metadata.annotations[`talos.dev/owned-${what}s`]);
    return compareEntries(what, { wanted: wanted.map((resource) => resource.spec), live, owned });
  };

  const mismatches = await Promise.all([
    compare("label", "NodeLabelSpecs", entriesOf(metadata.labels)),
    compare("annotation", "NodeAnnotationSpecs", entriesOf(metadata.annotations)),
    compare("taint", "NodeTaintSpecs", spec.taints ?? []),
  ]);
  return mismatches.flat();
}

const entriesOf = (map: Readonly<Record<string, string>>) =>
  Object.entries(map).map(([key, value]) => ({ key, value }));

/** Parses a `talos.dev/owned-*` annotation: a JSON list of keys, which never contain escapes. */
const parseOwned = (list = ""): readonly string[] => Array.from(list.matchAll(/"([^"]+)"/g), ([, key = ""]) => key);

function compareEntries(
  what: string,
  { wanted, live, owned }: { wanted: readonly Entry[]; live: readonly Entry[]; owned: readonly string[] },
): readonly Mismatch[] {
  const isLive = ({ key, value, effect }: Entry) =>
    live.some((entry) => entry.key === key && entry.value === value && entry.effect === effect);
  const missing = wanted.filter((entry) => !isLive(entry));
  const leftOver = owned.filter((key) => !wanted.some((entry) => entry.key === key));

  return [
    ...missing.map((entry) => openMismatch(`its Kubernetes Node lacks the configured ${what}`, entry.key, entry)),
    ...leftOver.map((key) => openMismatch(`its Kubernetes Node still has a removed ${what}`, key)),
  ];
}

const configSchema = z.object({
  extraManifests: z.nullish(z.array(z.object({ name: z.string(), priority: z.string() }))),
});
const statusSchema = z.object({ manifestsApplied: z.nullish(z.array(z.string())) });

/**
 * Checks that Talos has applied each inline and extra manifest. Talos identifies them as `<priority>-<name>`.
 * See Talos v1.13.9, internal/app/machined/pkg/controllers/k8s/extra_manifest.go.
 */
export async function findManifestMismatches(source: MismatchSource): Promise<readonly Mismatch[]> {
  if (source.node.role !== "controlplane") return [];

  const [[config], [status]] = await Promise.all([
    readResources(source, "controlplane/ExtraManifestsConfigs.kubernetes.talos.dev", configSchema),
    readResources(source, "controlplane/ManifestStatuses.kubernetes.talos.dev", statusSchema),
  ]);
  return (config?.spec.extraManifests ?? [])
    .filter(({ name, priority }) => !status?.spec.manifestsApplied?.includes(`${priority}-${name}`))
    .map(({ name }) => openMismatch("Talos hasn't applied a manifest", name));
}
