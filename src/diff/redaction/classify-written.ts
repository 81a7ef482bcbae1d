/**
 * Finds out which Talos field a value in a file belongs to, because the field decides whether the value is redacted.
 *
 * In a rendered config, the path says that. But a file can hold the same field in many ways. For example,
 * `machine.token` is just as secret below `patches` in talconfig.yaml, or as `add /machine/token` in a JSON patch. So
 * the walk through a file starts at `unknownPlace`, and enters the field table where it recognises a config.
 */
import { type MapNode, scalarAt, withoutRepeatNumber } from "../../talos/tree/config-node.ts";
import { documentPlace, isForSecrets, type Place, placeBelow } from "./classify-path.ts";

export const unknownPlace: Place = { class: undefined, key: "", path: "", field: undefined };
export const secretPlace: Place = { ...unknownPlace, class: "secret" };

/**
 * Checks whether a config can start here. None can inside a known field, an opaque value or a secret.
 *
 * Otherwise, a key named `cluster` in a secrets bundle would leave `secretPlace`, and uncover the values below it.
 */
const mayStartConfig = (place: Place) => place.field === undefined && place.class !== "opaque" && !isForSecrets(place);

/** Returns the place of a map. A Talos document can start anywhere, such as among the patches in talconfig.yaml. */
export function placeOfMap(map: MapNode, place: Place): Place {
  const [apiVersion, kind] = ["apiVersion", "kind"].map((key) => scalarAt(map, key)?.text);
  if (!mayStartConfig(place)) return place;
  const isRootDocument =
    kind === undefined && scalarAt(map, "version")?.text === "v1alpha1" && map.entries.has("machine");
  if (isRootDocument) return documentPlace({});
  if (apiVersion === undefined || kind === undefined) return place;

  const start = documentPlace({ apiVersion, kind });
  // A Job isn't a Talos document, but `isInProgram` needs its path, so that reviewers see what the Job runs.
  if (start.field !== undefined || kind === "Job") return start;
  return kind === "Secret" ? secretPlace : unknownPlace;
}

/** Maps keys of schematics, talconfig.yaml and topf.yaml to the Talos field whose redaction rules they follow. */
const aliases: ReadonlyMap<string, string> = new Map([
  ["machine", "/machine"],
  ["cluster", "/cluster"],
  ["installDisk", "/machine/install/disk"],
  ["installDiskSelector", "/machine/install/diskSelector"],
  ["talosImageURL", "/machine/install/image"],
  ["schematicId", "/machine/install/image"],
  ["machineFiles", "/machine/files"],
  ["configFiles", "/machine/files"],
  ["inlineManifests", "/cluster/inlineManifests"],
  ["networkInterfaces", "/machine/network/interfaces"],
]);

/** Captures the path of a JSON patch operation: `/machine/token` in `add /machine/token`. */
const patchOperation = /^[a-z]+ (\/.*)/s;

/**
 * Returns the place of a map's key or a list's item.
 *
 * `readTalosFile` makes two special kinds of key. `token (2)` is a second `token` in one map, as in the branches of a
 * template, and has the place of `token`. `add /machine/files/-` is an operation of a JSON patch, and has the place of
 * an item of `machine.files`.
 */
export function placeInFile(place: Place, step: string | number): Place {
  if (typeof step === "number") return placeBelow(place, step);

  const key = withoutRepeatNumber(step);
  const pointer = aliases.get(key) ?? patchOperation.exec(key)?.[1];
  if (pointer === undefined || !mayStartConfig(place)) return placeOfKey(place, key);

  const steps = pointer.split("/").slice(1);
  return steps.reduce(
    (above, name) => (above.field?.kind === "list" ? placeBelow(above, 0) : placeOfKey(above, name)),
    documentPlace({}),
  );
}

function placeOfKey(place: Place, key: string): Place {
  // If a list field is written as a map, forget the field. Otherwise any key would be treated as a list item.
  return placeBelow(place.field?.kind === "list" ? { ...place, field: undefined } : place, key);
}
