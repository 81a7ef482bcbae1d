/** Lists the fields that a plan sets, whether their values come from the repository or from the command. */

import { type ComparedField, type NodeFields, versionChange } from "../../../diff/compare-fields.ts";
import type { KeyedHash } from "../../../diff/keyed-hash.ts";
import type { OperationIntent } from "../../../health/intent.ts";

/** Keeps only the fields of the given parts. */
export function filterByPart(
  parts: readonly ComparedField["part"][] | undefined,
  nodes: readonly NodeFields[],
): readonly NodeFields[] {
  return nodes.map(({ node, fields }) => ({ node, fields: fields.filter(({ part }) => parts?.includes(part)) }));
}

/** Returns each node's version field, for a plan that has no configs to compare. */
export function versionsFromCommand(
  { nodes, kubernetesVersion }: OperationIntent,
  hash: KeyedHash,
): readonly NodeFields[] {
  return nodes.flatMap(({ node, target }) => {
    const version = kubernetesVersion ?? target?.version;
    return version ? { node, fields: [versionChange(kubernetesVersion ? "kubelet" : "Talos", version, hash)] } : [];
  });
}
