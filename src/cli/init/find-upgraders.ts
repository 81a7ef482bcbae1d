/** Detects other controllers that upgrade Talos nodes, because they ignore our cluster lock. */
import type { RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import { isCandidate, readTexts } from "../../desired/layouts/read-texts.ts";
import { withoutComments } from "../../desired/recipes/read-recipes.ts";
import type { Texts } from "../../desired/recipes/trace.ts";
import type { Note } from "../../shared/errors.ts";
import { isRenovateConfig, noteRetiredInstaller } from "./note-retired-installer.ts";

/** Matches an object of an API group in YAML, including its flow style and JSON. */
const objectOf = (group: string) =>
  new RegExp(`(^[ \\t-]*|[{,] *)["']?apiVersion["']?: *["']?${RegExp.escape(group)}/`, "m");

export const tupprObject = objectOf("tuppr.home-operations.com");

const upgraders = [
  ["tuppr", tupprObject],
  ["system-upgrade-controller", objectOf("upgrade.cattle.io")],
  ["Cluster API", /^kind: *["']?TalosControlPlane\b/m],
  ["Omni", /^kind: *["']?SideroLinkConfig\b|\bsiderolink\.api=|\bomnictl cluster template sync\b/m],
] as const;

const omniNote = {
  code: "other_upgrader",
  severity: "warning",
  message:
    "Omni seems to manage this cluster. It sets the nodes' configs and versions, and would undo changes made by talos-chatops",
  hint: "Commands that change a node are refused while Omni manages it. Offline diffs work.",
} as const;

export interface UpgraderNote extends Note {
  /** The name of the controller that the user has to stop, if any. */
  readonly controller?: string;
}

/**
 * Warns about other upgrade controllers, and about a Renovate config that can't find new Talos releases.
 *
 * @param followsTalos skips the Renovate warning, because our own Renovate manager already finds the releases
 */
export async function findUpgraders(
  files: RepositoryFiles,
  signal: AbortSignal,
  { followsTalos = false } = {},
): Promise<readonly UpgraderNote[]> {
  const mayNameTool = (path: string) => isCandidate(path) || isRenovateConfig(path) || path.endsWith(".tfvars");
  const texts = await readTexts({ files, signal }, (await files.list("", { signal })).filter(mayNameTool));
  return [...noteControllers(texts), ...(followsTalos ? [] : noteRetiredInstaller(texts))];
}

/** Warns about each controller that appears in a manifest or recipe of the repository. */
function noteControllers(texts: Texts): readonly UpgraderNote[] {
  return upgraders.flatMap(([name, pattern]): readonly UpgraderNote[] => {
    const [file] = [...texts].find(([, text]) => pattern.test(withoutComments(text))) ?? [];
    if (file === undefined) return [];

    if (name === "Omni") return [{ ...omniNote, location: { file } }];

    const message = `${name} also upgrades nodes (${file}). It ignores the lock, so two nodes can go down at once`;
    const hint = `Disable upgrades in ${name} before talos-chatops changes a node. Diffs are safe.`;
    return [{ code: "other_upgrader", severity: "warning", message, hint, controller: name }];
  });
}
