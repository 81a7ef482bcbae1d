import { isDeepStrictEqual } from "node:util";
import type { Settings } from "../../desired/cluster/cluster.ts";
import { clusterNamed, findChangedSources, type SettingsChange } from "../../desired/settings/read-settings-change.ts";
import type { Note } from "../../shared/errors.ts";
import { shortList } from "../../shared/plain-text.ts";

const code = "settings_changed";

/** Says which settings a cluster's diff uses, and which of a branch's changes to them it can't show. */
export function noteSettingsChange(change: SettingsChange | undefined, name: string, path: string): readonly Note[] {
  if (change === undefined) return [];
  if (change.kind === "invalid") {
    const { message, hint, location } = change.error;
    return [{ code, severity: "error", message, hint, location }];
  }

  const message = findChangedSources(change, name)
    ? `This pull request changes how ${path} builds the configs, so this diff uses its settings and doesn't contact the nodes. Until it is merged, commands use the default branch's settings.`
    : `This pull request changes ${path}. Until it is merged, plans use the default branch's settings.`;
  const unshown = change.kind === "edited" ? listUnshown(change, name) : [];
  if (unshown.length === 0) return [{ code, severity: "info", message }];

  const hint = `This diff doesn't show the effect of ${shortList(unshown, 5)}. To see it, run \`talos-chatops diff\` in a checkout of this branch.`;
  return [{ code, severity: "warning", message, hint }];
}

/** These settings can change what a node gets, but only a diff that contacts the places they name can tell. */
const connectionKeys = ["context", "factory", "secrets"] as const;

function listUnshown({ base, head }: Readonly<Record<"base" | "head", Settings>>, name: string): readonly string[] {
  const [before, after] = [clusterNamed(name, base), clusterNamed(name, head)];
  const changed = after ? connectionKeys.filter((key) => !isDeepStrictEqual(before?.[key], after[key])) : [];
  const added = head.clusters.filter((cluster) => !clusterNamed(cluster.name, base));
  return [...changed.map((key) => `changing ${key}`), ...added.map((cluster) => `adding cluster ${cluster.name}`)];
}
