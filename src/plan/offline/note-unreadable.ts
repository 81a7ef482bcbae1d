/** Detects changed SOPS values, which an offline diff would miss because the config's reference stays the same. */

import type { RepositoryFiles, Revisions } from "../../desired/cluster/repository-files.ts";
import type { DesiredNode } from "../../desired/config/desired-node.ts";
import { readOrEmpty } from "../../desired/layouts/read-texts.ts";
import { parseSopsFile, scalarBelow } from "../../desired/sops/sops-file.ts";
import { parseSopsPlace } from "../../desired/sops/sops-place.ts";
import { describeAccess, explainGrant } from "../../diff/dangers/find-grants.ts";
import { unreadableRule } from "../../diff/dangers/secret-rules.ts";
import { documentPlace, isInProgram, visitPlaces } from "../../diff/redaction/classify-path.ts";
import { ignoreUserError, type Note } from "../../shared/errors.ts";
import { findReferences } from "../../talos/references/find-references.ts";
import type { Origin } from "../../talos/tree/config-node.ts";

type SopsPlace = ReturnType<typeof parseSopsPlace>;

/** Returns a note for each encrypted value in a config's manifests, files or pods whose ciphertext has changed. */
export async function noteUnreadable(
  nodes: readonly DesiredNode[],
  { head, base }: Revisions,
  signal: AbortSignal,
): Promise<readonly Note[]> {
  const noting = [...listEncrypted(nodes)].map(async ([reference, { place, origin }]) => {
    const [inHead, inBase] = await Promise.all([head, base].map((files) => readCiphertext(place, files, signal)));
    if (inBase === undefined || inHead === inBase) return [];
    return explainGrant({ rule: unreadableRule, message: describeAccess(unreadableRule, reference), origin });
  });
  return (await Promise.all(noting)).flat();
}

/** Lists the SOPS references to check. Versioned references are skipped, as the node diff shows their changes. */
function listEncrypted(nodes: readonly DesiredNode[]) {
  const found = new Map<string, { readonly place: SopsPlace; readonly origin?: Origin }>();
  for (const { id, root } of nodes.flatMap(({ config }) => config.documents)) {
    visitPlaces(root, documentPlace(id), (node, at) => {
      if (node.kind !== "scalar" || !node.text.includes("ref+sops:") || !isInProgram(at)) return;
      for (const reference of findReferences(node, []).filter(({ scheme }) => scheme === "ref+sops")) {
        const place = parseSopsPlace(reference);
        if (place.version === undefined) found.set(reference.text, { place, origin: node.origin });
      }
    });
  }
  return found;
}

/**
 * Reads the encrypted value at a place of a SOPS file, for comparing two revisions.
 *
 * Returns the whole file if the value can't be found, `""` if the file is unreadable, and undefined if it is missing.
 */
export async function readCiphertext({ file, steps }: SopsPlace, files: RepositoryFiles, signal: AbortSignal) {
  const text = await readOrEmpty(files, file, signal);
  if (text === undefined) return undefined;
  try {
    const values = parseSopsFile(text, file).documents.flatMap((root) => scalarBelow(root, steps)?.text ?? []);
    return values.join() || text;
  } catch (error) {
    ignoreUserError(error);
    return text;
  }
}
