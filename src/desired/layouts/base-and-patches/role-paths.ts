/**
 * The patterns that recognize a role in a path. Each decides something else, and only `roleWords` has every spelling.
 * Adding a spelling to another pattern changes which files count as nodes or patches.
 */

import type { Role } from "../../../talos/role.ts";

/**
 * Matches the words for each role in a path, such as `masters` or the `control` of `nodes/control/`.
 *
 * Use them with `match` or `replace`. They have the `g` flag, so `test` and `exec` would keep state between calls.
 */
export const roleWords = {
  controlplane: /\b(control-?plane|controller|master)s?\b|(?<=\bnodes\/)control(?=\/|$)/g,
  worker: /\bworkers?\b/g,
};

/** Returns the role that a path names. `controlplane` wins if it names both. */
export function roleInPath(path: string): Role | undefined {
  return (["controlplane", "worker"] as const).find((role) => path.match(roleWords[role]));
}

/** Matches a folder below `nodes/` that is named after a role, and therefore doesn't name a node. */
export const roleFolderName = /^(control(-?plane)?|worker)s?$/;

/** Matches the file for a whole role, such as worker/worker.yaml, which is never a node's own file. */
export const sharedRoleFilePath = /\b(controlplane|worker)\/\1\./;

/** Matches a file whose folder suggests a patch, even if its text doesn't. */
export const patchFilePath = /(^|\/)(nodes|patches|controlplane|workers?)\/[^/]+$/;

/**
 * Matches a file in a folder for nodes or for a role, and captures the cluster's folder above it: `talos/` for
 * talos/nodes/m01.yaml, talos/nodes/control/m01.yaml, talos/nodes/workers/w01.yaml and talos/workers/w01.yaml.
 */
export const nodeFilePath =
  /^((?:[^/]+\/)*?)(?:nodes?\/(?:control\/)?|(?:nodes\/)?(?:control-?plane|controller|worker)s?\/)[^/]+$/;
