/** Notes in a live diff which workers a sync does without, and whether a merge can approve what they get later. */

import type { OptionalWorkers } from "../desired/cluster/optional-workers.ts";
import type { DesiredState } from "../desired/config/desired-node.ts";
import type { Note } from "../shared/errors.ts";
import type { ConfigNode } from "../talos/tree/config-node.ts";
import { documentKey } from "../talos/tree/machine-config.ts";
import { compareConfigs } from "./compare-configs.ts";
import { canonicalText } from "./compare-trees.ts";
import { listVersions } from "./digest-plan.ts";
import type { NodeDiff } from "./node-diff.ts";

/** The code of the note on a worker that a sync may leave out. */
export const absentCode = "node_absent";
/** The code of the note on such a worker if it can't be read, and the plan hides no change of it. */
export const coveredCode = "node_covered";

/** Adds a note to a worker that is excluded, may be off, or waits for its first config. */
export function noteAbsent(diff: NodeDiff, { excluded, mayBeOff }: OptionalWorkers): NodeDiff {
  if (diff.kind === "invalid" || diff.node.role !== "worker") return diff;

  const { name } = diff.node;
  const problem = diff.kind === "unreachable" ? diff.problem.kind : undefined;
  const noted = (message: string) => withNote(diff, { code: absentCode, severity: "info", message });

  if (excluded.includes(name)) return noted("A sync leaves this worker out: it is in `operations.exclude`");
  if (problem === "maintenance") return noted("A sync leaves a new worker out until `join` has added it");
  const isSilent = problem === "unreachable" || problem === "timeout";
  if (!isSilent || !mayBeOff.includes(name)) return diff;
  return noted("A sync leaves this worker out while it is off: it is in `operations.mayBeOff`");
}

interface NodeSides {
  readonly diff: NodeDiff;
  /** Both have unresolved secret references. Undefined if that revision doesn't render the node. */
  readonly head: DesiredState | undefined;
  readonly base: DesiredState | undefined;
  /** The same with their secrets. Undefined if those can't be read. */
  readonly resolved: { readonly head: DesiredState | undefined; readonly base: DesiredState | undefined };
}

/** Checks for an absent worker that can't be read. */
export function isUnseen({ diff }: { readonly diff: NodeDiff }): boolean {
  return diff.kind === "unreachable" && diff.notes.some(({ code }) => code === absentCode);
}

/**
 * Notes for each absent worker that can't be read whether the pull request has changes for it alone.
 *
 * The plan doesn't show those, so a merge must not approve them.
 */
export function noteUnseen<Sides extends NodeSides>(nodes: readonly Sides[]): readonly Sides[] {
  const compared = nodes.filter(({ diff }) => diff.kind === "changed" || diff.kind === "unchanged");
  const shown = new Set(compared.flatMap(listEdits));
  return nodes.map((node) => {
    if (!isUnseen(node)) return node;
    const isCovered = listEdits(node).every((edit) => shown.has(edit));
    return { ...node, diff: withNote(node.diff, isCovered ? covered : unseen) };
  });
}

const covered: Note = {
  code: coveredCode,
  severity: "info",
  message: "This worker gets only changes that the plan shows for other nodes",
};

const unseen: Note = {
  code: "changes_unseen",
  severity: "warning",
  message: "This pull request has changes for this worker alone, which the plan can't show",
  hint: "Switch it on and run `diff` again, or approve the sync after the merge.",
};

/** Lists what the pull request changes for a node, as comparable texts. A merge never approves a node that it adds. */
function listEdits({ head, base, resolved }: NodeSides): readonly string[] {
  if (head === undefined || base === undefined) return [];
  if (resolved.head === undefined || resolved.base === undefined) return [`unknown secrets of ${head.node.name}`];

  const textOf = (value: ConfigNode | undefined) => value && canonicalText(value, "names");
  // The old value counts too: the same place in a list can hold another item.
  const documents = [...compareBoth(head, base), ...compareBoth(resolved.head, resolved.base)];
  const edits = documents.flatMap(({ id, changes }) =>
    changes.map(({ kind, path, desired, live }) => [documentKey(id), kind, path, textOf(desired), textOf(live)]),
  );
  const placeOf = ({ node }: DesiredState) => `${node.role} ${node.address}`;
  const imageOf = (side: DesiredState) => `${side.image} ${side.schematic?.id} ${listVersions(side)}`;
  const others = [placeOf, imageOf].flatMap((read) => (read(head) === read(base) ? [] : [read(head)]));
  return [...edits.map((edit) => JSON.stringify(edit)), ...others];
}

function compareBoth(head: DesiredState, base: DesiredState) {
  return head.config && base.config ? compareConfigs(head.config, base.config) : [];
}

function withNote(diff: NodeDiff, note: Note): NodeDiff {
  return diff.kind === "invalid" ? diff : { ...diff, notes: [...diff.notes, note] };
}
