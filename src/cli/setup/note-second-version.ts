import { onlyTracked } from "../../adapters/workspace/tracked-files.ts";
import { shortList } from "../../shared/plain-text.ts";
import { findVersions, readVersionMentions, type VersionMention } from "../init/find-versions.ts";
import type { CommandCall } from "../terminal/command.ts";
import type { SetupLayout } from "./plan-settings.ts";
import type { SetupState } from "./setup-state.ts";
import type { SetupStep } from "./setup-step.ts";

/** Returns a manual step if `setup` adds a file for a Talos version that Terraform or another tool also defines. */
export async function noteSecondVersion(
  call: CommandCall,
  { local }: SetupState,
  { newFiles }: SetupLayout,
): Promise<readonly SetupStep[]> {
  const added = listTalosFiles(findVersions(new Map(newFiles.map(({ path, text }) => [path, text]))));
  if (added.length === 0) return [];

  const mentions = await readVersionMentions(await onlyTracked(local.root, local.files), call);
  const others = listTalosFiles(mentions).filter((file) => !added.includes(file));
  if (others.length === 0) return [];

  return [
    {
      title: `To upgrade Talos from now on, change the version in ${shortList(added, 3)}`,
      manual: `A Talos version is also set in ${shortList(others, 3)}, which talos-chatops doesn't use for Talos upgrades. See docs/guides/layouts.md.`,
    },
  ];
}

function listTalosFiles(mentions: readonly VersionMention[]): readonly string[] {
  return [...new Set(mentions.filter(({ product }) => product === "Talos").map(({ file }) => file))];
}
