/** What a machine config wants on its Node, and how Talos merges that with what others have put there. */
import { type ConfigView, objectsIn, textMapIn, textsIn, viewConfig } from "../../config-view.ts";
import { asObject, asText, equalJson, type Json, type JsonObject, without } from "../objects/json.ts";
import type { MachineView } from "./machine-view.ts";

export interface NodeSettings {
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
  readonly taints: readonly JsonObject[];
}

const controlPlaneRole = "node-role.kubernetes.io/control-plane";

export function readNodeSettings({ activeConfig, role }: MachineView): NodeSettings {
  const config = viewConfig(activeConfig);
  const isControlPlane = role === "controlplane";
  const { labels, annotations, taints } = config.ofKind("KubeNodeConfig")[0] ?? readLegacy(config, isControlPlane);
  return {
    labels: { ...(isControlPlane && { [controlPlaneRole]: "" }), ...textMapIn(labels) },
    annotations: textMapIn(annotations),
    taints: Object.entries(textMapIn(taints)).map(([key, text]) => parseTaint(key, text)),
  };
}

function readLegacy(config: ConfigView, isControlPlane: boolean): JsonObject {
  const isReserved = isControlPlane && config.at("cluster.allowSchedulingOnControlPlanes") !== true;
  return {
    labels: asObject(config.at("machine.nodeLabels")),
    annotations: asObject(config.at("machine.nodeAnnotations")),
    taints: { ...(isReserved && { [controlPlaneRole]: "NoSchedule" }), ...asObject(config.at("machine.nodeTaints")) },
  };
}

function parseTaint(key: string, text: string): JsonObject {
  const [value = "", effect] = text.split(":");
  if (effect === undefined) return { key, effect: value };
  return value === "" ? { key, effect } : { key, value, effect };
}

/** Returns the Node with the settings. Talos changes and removes only what it has noted as its own. */
export function withNodeSettings(node: JsonObject, settings: NodeSettings): JsonObject {
  const [metadata, spec] = [asObject(node["metadata"]), asObject(node["spec"])];
  const notes = asObject(metadata["annotations"]);
  const labels = merge(asObject(metadata["labels"]), settings.labels, notes, "talos.dev/owned-labels");
  const annotations = merge(notes, settings.annotations, notes, "talos.dev/owned-annotations");
  const taints = merge(byKey(objectsIn(spec["taints"])), byKey(settings.taints), notes, "talos.dev/owned-taints");

  const others = without(annotations.merged, labels.noteKey, annotations.noteKey, taints.noteKey);
  const allAnnotations = { ...others, ...labels.note, ...annotations.note, ...taints.note };
  const allTaints = Object.values(taints.merged).flat();
  return {
    ...node,
    metadata: { ...metadata, labels: labels.merged, annotations: allAnnotations },
    spec: { ...without(spec, "taints"), ...(allTaints.length > 0 && { taints: allTaints }) },
  };
}

function merge(current: JsonObject, wanted: JsonObject, notes: JsonObject, noteKey: string) {
  const ownedBefore = textsIn(JSON.parse(asText(notes[noteKey]) || "[]"));
  const mayOwn = ([key, value]: readonly [string, Json]) =>
    ownedBefore.includes(key) || current[key] === undefined || equalJson(current[key], value);
  const owned = Object.fromEntries(Object.entries(wanted).filter(mayOwn));

  const keys = Object.keys(owned).toSorted();
  const dropped = ownedBefore.filter((key) => !keys.includes(key));
  const note = keys.length === 0 ? {} : { [noteKey]: JSON.stringify(keys) };
  return { merged: { ...without(current, ...dropped), ...owned }, noteKey, note };
}

/** Kubernetes' own taints can have the same key with two effects. */
function byKey(taints: readonly JsonObject[]): JsonObject {
  return Object.fromEntries(Map.groupBy(taints, ({ key }) => asText(key)));
}
