/** Writes a machine's labels, annotations and taints to its Node, all in one update. */
import type { ApiState } from "../api/api-state.ts";
import { updateObject } from "../api/update-object.ts";
import { nodeKind } from "../objects/built-in-kinds.ts";
import { asObject, equalJson, type JsonObject } from "../objects/json.ts";
import type { MachineView } from "./machine-view.ts";
import { readNodeSettings, withNodeSettings } from "./node-settings.ts";

export interface NodeFailure {
  readonly kind: "forbidden" | "unavailable";
  readonly message: string;
}

export function applyNode(api: ApiState, machine: MachineView): NodeFailure | undefined {
  const place = { namespace: "", name: machine.nodeName };
  const node = api.store.get(nodeKind, place);
  if (node === undefined) return { kind: "unavailable", message: `nodes "${place.name}" not found` };

  const wanted = withNodeSettings(node, readNodeSettings(machine));
  if (equalJson(node, wanted)) return undefined;

  // A control plane node writes as an admin, and a worker as its kubelet.
  const refusal = machine.role === "worker" ? restrictNode(place.name, node, wanted) : undefined;
  if (refusal !== undefined) return { kind: "forbidden", message: `nodes "${place.name}" is forbidden: ${refusal}` };

  updateObject(api, nodeKind, place, wanted, { manager: "talos", dryRun: false, subresource: "" });
  return undefined;
}

/** https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/#noderestriction */
function restrictNode(name: string, before: JsonObject, after: JsonObject): string | undefined {
  const taintsOf = (node: JsonObject) => asObject(node["spec"])["taints"] ?? [];
  if (!equalJson(taintsOf(before), taintsOf(after))) return `node "${name}" is not allowed to modify taints`;

  const labelsOf = (node: JsonObject) => asObject(asObject(node["metadata"])["labels"]);
  const [old, next] = [labelsOf(before), labelsOf(after)];
  const forbidden = Object.keys({ ...old, ...next }).filter((key) => old[key] !== next[key] && isReserved(key));
  return forbidden.length === 0 ? undefined : `is not allowed to modify labels: ${forbidden.toSorted().join(", ")}`;
}

const kubeletLabels = [
  /(^|\.)(kubelet|node)\.kubernetes\.io\//,
  /^kubernetes\.io\/(arch|hostname|os)$/,
  /^beta\.kubernetes\.io\/(arch|instance-type|os)$/,
  /^(topology|failure-domain\.beta)\.kubernetes\.io\/(region|zone)$/,
];

function isReserved(label: string): boolean {
  return /(^|\.)(kubernetes|k8s)\.io\//.test(label) && !kubeletLabels.some((allowed) => allowed.test(label));
}
