import { formatPath, type ScalarNode } from "../config/tree/config-node.ts";
import { Secret } from "../config/tree/secret.ts";
import type { DocumentDiff } from "../diff/node-diff.ts";
import type { Note } from "../shared/errors.ts";
import { documentPlace, type Place, placeBelow, visitPlaces } from "./classify-path.ts";
import type { KnownSecrets } from "./known-secrets.ts";
import { writtenText } from "./placeholders.ts";
import { redactWritten } from "./redact-scalar.ts";

/** Warns of each value that a pull request changes and that is redacted, unless its field is meant for secrets. */
export function warnOfHidden({ id, changes }: DocumentDiff, secrets: KnownSecrets): readonly Note[] {
  if (!secrets.sources.kinds.has("proposed")) return [];

  return changes.flatMap(({ path, desired, origin, isPending }): Note[] => {
    if (desired === undefined || isPending) return [];

    let isHidden = false;
    visitPlaces(desired, path.reduce(placeBelow, documentPlace(id)), (node, place) => {
      isHidden ||= node.kind === "scalar" && hidesSetting(node, place, secrets);
    });
    if (!isHidden) return [];

    const message = `The new value of ${formatPath(id.kind ? [id.kind, ...path] : path)} isn't shown in full`;
    const hint = "Read it in the pull request's files or in the secret store before you approve.";
    return [{ code: "value_hidden", severity: "warning", message, hint, location: origin }];
  });
}

function hidesSetting(node: ScalarNode, place: Place, secrets: KnownSecrets): boolean {
  if (place.class === "secret" || place.class === "certificate") return false;
  return node.value instanceof Secret || redactWritten(node, place, secrets) !== writtenText(node);
}
