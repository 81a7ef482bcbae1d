import type { Field, Visibility } from "../../talos/fields/field.ts";
import { childField, findField } from "../../talos/fields/find-field.ts";
import type { ConfigNode } from "../../talos/tree/config-node.ts";
import type { DocumentId } from "../../talos/tree/machine-config.ts";
import type { PlaceholderKind } from "./placeholders.ts";

/** A place in a document, and how the field table says to show it. */
export interface Place {
  /** How values at this place are shown. Undefined for an ordinary setting. */
  readonly class: Visibility | undefined;
  /** The nearest map key at or above the place. */
  readonly key: string;
  /** The kind (empty for the root document) and the keys, joined by line breaks: `\nmachine\nfiles\n[]\npath`. */
  readonly path: string;
  readonly field: Field | undefined;
}

/** Returns the place of a document's root. A kind that Talos doesn't have is `opaque`: its strings may be secrets. */
export function documentPlace(id: DocumentId): Place {
  const field = findDocumentField(id);
  return { class: field === undefined ? "opaque" : field.shown, key: "", path: id.kind ?? "", field };
}

function findDocumentField({ apiVersion, kind }: DocumentId): Field | undefined {
  // The field table lists the root document, which has no kind, as `v1alpha1`. No other document may pose as it.
  if (kind === "v1alpha1") return undefined;
  return kind === undefined || apiVersion === "v1alpha1" ? findField(kind) : undefined;
}

/** Returns the place of a map's key or a list's item. */
export function placeBelow(place: Place, step: string | number): Place {
  const key = typeof step === "number" ? place.key : step;
  const field = childField(place.field, step);
  const path = `${place.path}\n${typeof step === "number" ? "[]" : step}`;
  return { class: classifyChild(place, key, field), key, path, field };
}

function classifyChild(parent: Place, key: string, field: Field | undefined): Visibility | undefined {
  if (field?.shown !== undefined) return field.shown;
  if (isForSecrets(parent)) return parent.class;

  // An unknown Talos field may be a new secret. But the top level of a document without a kind may be any YAML.
  const isInTalosObject = parent.field?.kind === "object" && parent.path !== "";
  if (isInTalosObject && field === undefined && !["apiVersion", "kind"].includes(key)) return "opaque";

  if (parent.class !== undefined) return parent.class;
  return publicKeys.has(key) ? "public" : undefined;
}

/** Visits a node and everything below it. */
export function visitPlaces(node: ConfigNode, place: Place, visit: (node: ConfigNode, place: Place) => void): void {
  visit(node, place);
  if (node.kind === "list") for (const item of node.items) visitPlaces(item, placeBelow(place, 0), visit);
  if (node.kind === "map") for (const [key, value] of node.entries) visitPlaces(value, placeBelow(place, key), visit);
}

/** Checks whether text at this place is never shown. */
export function isForSecrets(place: Place): boolean {
  return place.class === "secret" || place.class === "certificate";
}

/** Each `Place.path` that holds a program. Adding one reveals more: only unmistakable secrets from Git are hidden. */
const programPaths = [
  "\nmachine\nfiles",
  "\nmachine\npods",
  "\ncluster\ninlineManifests",
  "ContainerConfig",
  "CRICustomizationConfig",
  "EtcFileConfig",
  "ExtensionServiceConfig\nconfigFiles",
  "Job",
  "KubeInlineManifestConfig",
  "KubeStaticPodConfig",
];

/** Checks for a place in a manifest, a file or a pod. Any word there can decide what runs. */
export function isInProgram({ path }: Place): boolean {
  return programPaths.some((program) => path === program || path.startsWith(`${program}\n`));
}

/** Chooses the placeholder. It depends only on the place, so that both sides of a diff get the same. */
export function placeholderKind(place: Place): PlaceholderKind {
  return place.class === "certificate" ? "certificate" : "secret";
}

/** The keys that identify an opaque structure. Their values aren't treated as secret. */
export const namingKeys: ReadonlySet<string> = new Set(["apiVersion", "kind", "name", "namespace", "type"]);

/** Keys whose values look random but identify hardware, an image or a public key. They also occur in labels. */
const publicKeys: ReadonlySet<string> = new Set([
  ...["busPath", "device", "disk", "match", "modalias", "model", "serial", "uuid", "wwid"],
  ...["clientIdentifier", "duidRaw", "duidv6", "hardwareAddr", "permanentAddr", "image", "publicKey"],
]);
