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

/** Returns the place of a document's root. A kind that Talos doesn't have is opaque. */
export function documentPlace({ apiVersion, kind }: DocumentId): Place {
  const mayBeKnown = kind === undefined || (apiVersion === "v1alpha1" && kind !== "v1alpha1");
  const field = mayBeKnown ? findField(kind) : undefined;
  return { class: field === undefined ? "opaque" : field.shown, key: "", path: kind ?? "", field };
}

/** Returns the place of a map's key or a list's item. A field that we don't know is opaque: it may be a new secret. */
export function placeBelow(place: Place, step: string | number): Place {
  const key = typeof step === "number" ? place.key : step;
  const field = childField(place.field, step);
  const path = `${place.path}\n${typeof step === "number" ? "[]" : step}`;
  // A document without a kind may be any YAML.
  const isInTalos = place.field?.kind === "object" && place.path !== "";
  const isUnknown = isInTalos && field === undefined && !["apiVersion", "kind"].includes(key);
  const ownClass = isUnknown && !isForSecrets(place) ? "opaque" : field?.shown;
  return { class: ownClass ?? place.class ?? (publicKeys.has(key) ? "public" : undefined), key, path, field };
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

/** Matches a `Place.path` at or below one of these fields or kinds. */
const programPath =
  /^(\nmachine\n(files|pods)|\ncluster\ninlineManifests|Job|(KubeInlineManifest|KubeStaticPod|EtcFile|CRICustomization|Container)Config|ExtensionServiceConfig\nconfigFiles)(\n|$)/;

/** Checks for a place in a manifest, a file or a pod. Any word there can decide what runs. */
export function isInProgram({ path }: Place): boolean {
  return programPath.test(path);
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
