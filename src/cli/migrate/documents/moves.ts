/** The fields whose lines `migrate` moves to a document. */
import { existsIn, findField } from "../../../talos/fields/find-field.ts";
import { formPairs } from "../../../talos/forms/effective-config.ts";
import type { FieldMove } from "../../../talos/forms/form.ts";
import { nodeAt } from "../../../talos/tree/config-node.ts";
import { type MachineConfig, rootDocument } from "../../../talos/tree/machine-config.ts";

/** A document kind, and the old fields that the document replaces. */
export interface Move {
  readonly kind: string;
  readonly fields: readonly FieldMove[];
}

/** The supported kinds. Other documents need values that the old fields lack, or can only be added together. */
const kinds = [
  ...["Hostname", "Resolver", "TimeSync", "Sysctl", "Sysfs", "UdevRules", "KubePrism", "KubeTalosAPIAccess"],
  ...["KubeNetwork", "KubeControllerManager", "KubeScheduler", "KubeCoreDNS"],
].map((name) => `${name}Config`);

/** Lists the moves that are possible in all given Talos versions, omitting unsupported documents and fields. */
export function movesFor(versions: readonly string[]): readonly Move[] {
  const exists = (kind: string, path?: string) =>
    versions.every((version) => existsIn(findField(kind, path?.split(".")) ?? {}, version));
  return kinds
    .filter((kind) => exists(kind))
    .map((kind) => {
      const fields = formPairs.find((pair) => pair.kinds.includes(kind))?.moves ?? [];
      return { kind, fields: fields.filter((field) => field.kind === "implied" || exists(kind, field.to)) };
    });
}

/** Lists the fields of a move that the config sets, with their values. */
export function usedFields(config: MachineConfig, { fields }: Move) {
  return fields.flatMap((field) => {
    const value = nodeAt(rootDocument(config)?.root, field.from);
    return value ? { field, value } : [];
  });
}
