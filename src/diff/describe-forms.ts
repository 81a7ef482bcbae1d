/** Turns the result of `compareForms` into notes. The notes only show values that can't be secrets. */

import type { Note } from "../shared/errors.ts";
import { plural } from "../shared/plain-text.ts";
import { formPairs } from "../talos/forms/effective-config.ts";
import { byDefault } from "../talos/forms/values.ts";
import { hasFeature } from "../talos/releases.ts";
import { childrenOf, formatPath, type ScalarNode } from "../talos/tree/config-node.ts";
import type { MachineConfig } from "../talos/tree/machine-config.ts";
import { Secret } from "../talos/tree/secret.ts";
import { compareForms, type Difference, type FormChange } from "./compare-forms.ts";
import type { DocumentDiff } from "./node-diff.ts";
import { documentPlace, type Place, placeBelow } from "./redaction/classify-path.ts";
import { namesSecret } from "./redaction/looks-secret.ts";

/** The code of the notes that a plan shows first, one for each setting. */
export const settingCode = "setting_changes";

/**
 * Returns one note for each changed setting, and one that counts the moved fields.
 * @param version the Talos version that will read the desired config. Defaults of later versions are ignored.
 */
export function describeForms(
  { desired, live }: Readonly<Record<"desired" | "live", MachineConfig>>,
  documents: readonly DocumentDiff[],
  version: string | undefined,
): readonly Note[] {
  const { moved, differences: all } = compareForms(desired, live, documents);
  const differences = all.filter((difference) => isReadBy(version, difference));
  const settings = differences.filter(({ kind }) => kind !== "version");
  const ordered = settings.toSorted((a, b) => order.indexOf(a.kind) - order.indexOf(b.kind));
  return [...ordered.map(describeDifference), ...describeMove({ moved, differences }, settings.length, documents)];
}

function isReadBy(version: string | undefined, { id }: Difference): boolean {
  const { since } = formPairs.find(({ kinds }) => kinds.includes(id.kind ?? "")) ?? {};
  return since === undefined || (version !== undefined && hasFeature(version, since));
}

/** The notes are sorted in the order of these keys. */
const verbs: Readonly<Record<Difference["kind"], string>> = {
  lost: "Lost",
  "turned-off": "Turned off",
  "turned-on": "Turned on",
  different: "Different",
  new: "New",
  version: "New version",
};
const order = Object.keys(verbs);

function describeDifference(difference: Difference): Note {
  const { kind, id, path, origin } = difference;
  const isFromNode = kind === "lost" || kind === "turned-off";
  // A whole document is only `turned-off` if it consists of defaults, so its name doesn't come from the node.
  const nameFromNode = kind === "turned-off" && path.length === 0 ? undefined : id.name;
  const value = kind === "new" || kind === "different" ? showValue(difference) : "";
  return {
    code: settingCode,
    severity: "warning",
    message: `${verbs[kind]}: ${nameSetting(difference)}${value}`,
    location: origin,
    subject: isFromNode ? { kind: "live-setting", name: nameFromNode } : undefined,
  };
}

/** Names a setting as its document would have it, such as `KubeletConfig config.maxPods`. */
export function nameSetting({ id: { kind = "", name }, path }: Pick<Difference, "id" | "path">): string {
  // A behavior that has no document, such as default DHCP, has a description as its kind.
  if (kind.includes(" ")) return kind;

  const field = path.join() === "enabled" ? "" : formatPath(path);
  return `\`${[kind, name, field].filter(Boolean).join(" ").replaceAll("`", "'")}\``;
}

const maxValues = 3;

/** Writes ` is 150` for a value, and ` with interval 168h` for a whole document. */
function showValue({ id: { kind, name }, path, value }: Difference): string {
  if (value === undefined) return "";

  const place = path.reduce(placeBelow, documentPlace({ apiVersion: "v1alpha1", kind, name }));
  if (value.kind === "scalar") return isSafeToShow(value, place) ? ` is \`${value.text}\`` : "";

  const values = [...childrenOf(value)].flatMap(([key, child]) => {
    const below = placeBelow(place, key);
    const isShown = child.kind === "scalar" && child.origin !== byDefault && isSafeToShow(child, below);
    const isSetting = place.field?.kind === "object" && below.field !== undefined && key !== "name";
    return isShown && isSetting ? `\`${key}: ${child.text}\`` : [];
  });
  if (values.length === 0) return "";
  return ` with ${values.slice(0, maxValues).join(", ")}${values.length > maxValues ? " and more" : ""}`;
}

/** A boolean, a taint's effect, a quantity such as `10GiB` or `80%`, or a duration such as `1h30m`. */
const plainValue = /^(true|false|(Prefer)?NoSchedule|NoExecute|\d{1,10}([KMGT]i?B?|%)?|(\d{1,5}(h|ms|m|s)){1,3})$/;

/** Checks whether a value is safe to show in a note: a non-secret boolean, number, duration or enum value. */
function isSafeToShow({ text, value }: ScalarNode, { class: visibility, key, field }: Place): boolean {
  const isOrdinaryPlace = visibility === undefined || visibility === "arguments";
  if (value instanceof Secret || !isOrdinaryPlace || namesSecret(key)) return false;
  return field?.kind === "enum" ? field.values.includes(text) : plainValue.test(text);
}

function describeMove({ moved, differences }: FormChange, changedSettings: number, documents: readonly DocumentDiff[]) {
  const fields = (length: number, place: string) =>
    length === 0 ? [] : `${plural(length, "field")} ${length === 1 ? "moves" : "move"} ${place}`;
  const moves = [fields(moved.out, "to documents"), fields(moved.back, "back to v1alpha1")].flat();
  if (moves.length === 0) return [];

  const noOtherChange = differences.length === 0 ? "nothing else changes" : "nothing else changes but versions";
  const rest =
    changedSettings === 0
      ? noOtherChange
      : `${plural(changedSettings, "setting")} ${changedSettings === 1 ? "changes" : "change"}`;
  const message = `${moves.join(", ")}; ${rest}`;
  return [{ code: "fields_moved", severity: "info", message, hint: probeHint(documents) } satisfies Note];
}

function probeHint(documents: readonly DocumentDiff[]): string | undefined {
  const isAdded = documents.some(({ id, kind }) => id.kind === "KubeAPIServerConfig" && kind === "added");
  return isAdded
    ? "When configured through its own document, the API server allows unauthenticated health probes."
    : undefined;
}
