/** How a list of a built-in kind is merged, according to the markers on the Go types. */

export type ListRule =
  /** These fields identify an item. */
  | { readonly kind: "map"; readonly keys: readonly string[]; readonly defaults?: Readonly<Record<string, string>> }
  /** A set of scalars. */
  | { readonly kind: "set" }
  /** Replaced as a whole. */
  | { readonly kind: "atomic" };

const byName: ListRule = { kind: "map", keys: ["name"] };
const byType: ListRule = { kind: "map", keys: ["type"] };
const atomic: ListRule = { kind: "atomic" };

const metadataRules: Readonly<Record<string, ListRule>> = {
  ownerReferences: { kind: "map", keys: ["uid"] },
  finalizers: { kind: "set" },
};

const rules: Readonly<Record<string, ListRule>> = {
  ...metadataRules,
  addresses: byType,
  conditions: byType,
  containers: byName,
  env: byName,
  ephemeralContainers: byName,
  hostAliases: { kind: "map", keys: ["ip"] },
  imagePullSecrets: byName,
  initContainers: byName,
  podCIDRs: { kind: "set" },
  secrets: byName,
  topologySpreadConstraints: { kind: "map", keys: ["topologyKey", "whenUnsatisfiable"] },
  volumeDevices: { kind: "map", keys: ["devicePath"] },
  volumeMounts: { kind: "map", keys: ["mountPath"] },
  volumes: byName,
};

const containerPorts: ListRule = { kind: "map", keys: ["containerPort", "protocol"], defaults: { protocol: "TCP" } };
const servicePorts: ListRule = { kind: "map", keys: ["port", "protocol"], defaults: { protocol: "TCP" } };

/** For server-side apply. `path` ends with the list's field name. */
export function applyRule(path: readonly string[], custom: boolean): ListRule {
  const field = path.at(-1) ?? "";
  if (custom)
    return path[0] === "metadata" ? (metadataRules[field] ?? atomic) : field === "conditions" ? byType : atomic;
  if (field === "ports")
    return path.includes("containers") || path.includes("initContainers") ? containerPorts : servicePorts;
  return rules[field] ?? atomic;
}
