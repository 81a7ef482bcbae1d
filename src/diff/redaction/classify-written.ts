/** Finds the places of the field table in a file as it is written. */
import { type MapNode, scalarAt } from "../../talos/tree/config-node.ts";
import { documentPlace, isForSecrets, type Place, placeBelow } from "./classify-path.ts";

export const unknownPlace: Place = { class: undefined, key: "", path: "", field: undefined };
export const secretPlace: Place = { ...unknownPlace, class: "secret" };

const mayStartConfig = (place: Place) => place.field === undefined && place.class !== "opaque" && !isForSecrets(place);

/** Returns the place of a map. A Talos document can start anywhere, such as among the patches in talconfig.yaml. */
export function placeOfMap(map: MapNode, place: Place): Place {
  const [apiVersion, kind] = ["apiVersion", "kind"].map((key) => scalarAt(map, key)?.text);
  if (!mayStartConfig(place)) return place;
  if (scalarAt(map, "version")?.text === "v1alpha1" && map.entries.has("machine") && kind === undefined)
    return documentPlace({});
  if (apiVersion === undefined || kind === undefined) return place;

  const start = documentPlace({ apiVersion, kind });
  if (start.field !== undefined || kind === "Job") return start;
  return kind === "Secret" ? secretPlace : unknownPlace;
}

/** Keys of schematics, talconfig.yaml and topf.yaml whose values end up in these fields, which are secret or look random. */
const aliases: ReadonlyMap<string, string> = new Map([
  ["machine", "/machine"],
  ["cluster", "/cluster"],
  ["installDisk", "/machine/install/disk"],
  ["installDiskSelector", "/machine/install/diskSelector"],
  ["talosImageURL", "/machine/install/image"],
  ["schematicId", "/machine/install/image"],
  ["networkInterfaces", "/machine/network/interfaces"],
]);

/** Returns the place of a map's key or a list's item. A key may be numbered, or an operation of a JSON patch. */
export function placeInFile(place: Place, step: string | number): Place {
  if (typeof step === "number") return placeBelow(place, step);

  const key = step.replace(/ \(\d+\)$/, "");
  const pointer = mayStartConfig(place) ? (aliases.get(key) ?? /^[a-z]+ (\/.*)/s.exec(key)?.[1]) : undefined;
  if (pointer === undefined) return placeOfKey(place, key);

  const steps = pointer.split("/").slice(1);
  return steps.reduce(
    (above, name) => (above.field?.kind === "list" ? placeBelow(above, 0) : placeOfKey(above, name)),
    documentPlace({}),
  );
}

function placeOfKey(place: Place, key: string): Place {
  // A list that is written as a map would pass its items' fields on to any key.
  return placeBelow(place.field?.kind === "list" ? { ...place, field: undefined } : place, key);
}
