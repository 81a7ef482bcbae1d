import type { Note } from "../shared/errors.ts";
import type { FileDiff } from "./file-diff.ts";
import type { NodeDiff } from "./node-diff.ts";

/** SHA-256 hashes that bind an approval to a plan. None of them allows guessing a secret. */
export interface PlanDigest {
  readonly value: string;
  /** A hash for each input: `revision`, `command`, `nodes`, and `{desired,live,secrets,image}/<node>`. */
  readonly parts: Readonly<Record<string, string>>;
}

export interface Plan {
  readonly cluster: string;
  /** A commit SHA or `working-tree`. */
  readonly revision: string;
  /** The command in its canonical form, `diff all`. */
  readonly command: string;
  /** `offline` compares two revisions and reads no node or secret. */
  readonly mode: "live" | "offline";
  /** The diff of each selected node, in the order of the settings, except for the nodes counted in `uncompared`. */
  readonly nodes: readonly NodeDiff[];
  /** In an offline plan, how many nodes are missing from `nodes` because a revision can't be built for them. */
  readonly uncompared?: number;
  /** In an offline plan, the changed Talos files that `nodes` doesn't account for. There may be no node at all. */
  readonly files?: readonly FileDiff[];
  /** Set if no settings describe the cluster. */
  readonly detected?: { readonly isOnlyCluster: boolean };
  /** Git has no configs, so only the versions were compared. */
  readonly isVersionsOnly?: boolean;
  readonly digest: PlanDigest;
  readonly notes: readonly Note[];
}
