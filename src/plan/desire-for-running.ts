/**
 * Renders configs for the Talos version that each node runs, instead of the version in Git.
 *
 * topf always does this. A talhelper layout needs it until the node is upgraded, because an older Talos rejects a newer
 * config format.
 */

import { type DesiredResult, desireStates } from "../desired/layouts/desire-nodes.ts";
import { layoutOf } from "../desired/layouts/table.ts";
import type { LiveReading } from "../diff/live-nodes.ts";
import type { FileProblem, Note } from "../shared/errors.ts";
import { isNewerMinor } from "../talos/releases.ts";
import type { Revision } from "./open-revision.ts";
import type { PlanRequest } from "./plan-request.ts";

/**
 * Checks whether the configs are generated for the running Talos version.
 *
 * `sync` applies the config after the upgrade. If merging approves a sync, the diff has to show that config too.
 */
export function followsRunningVersion({ cluster, command }: PlanRequest): boolean {
  const isTopfOrTalhelper = layoutOf(cluster.config).hasNodeList;
  if (!isTopfOrTalhelper) return false;
  return /^apply\b/.test(command) || (/^diff\b/.test(command) && cluster.onMerge !== "sync");
}

/**
 * Renders each node again for the Talos that it runs, and warns if its patches fit only one of the versions.
 *
 * @param built rendered for the versions in Git
 * @param readings by node name
 */
export function desireForRunning(
  { command }: PlanRequest,
  { cluster, nodes, context }: Revision,
  built: readonly DesiredResult[],
  readings: ReadonlyMap<string, LiveReading | undefined>,
): Promise<readonly DesiredResult[]> {
  const desire = async (forGit: DesiredResult): Promise<DesiredResult> => {
    const reading = readings.get(forGit.name);
    if (reading?.kind !== "read") return forGit;

    const { version } = reading.live;
    const running = { ...context, runningVersion: version };
    const onlyThisNode = nodes.filter(({ name }) => name === forGit.name);
    const [forNode = forGit] = await desireStates(cluster, onlyThisNode, running, { concurrency: 1 });

    const problemNow = problemOf(forNode);
    const problemAfterUpgrade = problemOf(forGit);
    if (problemAfterUpgrade && !problemNow) return withNote(forNode, invalidAfterUpgrade(problemAfterUpgrade));
    if (problemNow && !problemAfterUpgrade) {
      // `diff` shows the config that will work after the upgrade. `apply` doesn't upgrade, so it keeps the error.
      const result = /^diff\b/.test(command) ? forGit : forNode;
      const isNewerThanOurTables = isNewerMinor(version);
      return isNewerThanOurTables ? result : withNote(result, needsUpgrade(version));
    }
    return forNode;
  };
  return Promise.all(built.map(desire));
}

function problemOf(result: DesiredResult): FileProblem | undefined {
  return result.kind === "failed" ? result.error : result.desired.notes.find(({ severity }) => severity === "error");
}

function withNote(result: DesiredResult, note: Note): DesiredResult {
  if (result.kind === "failed") return result;
  return { ...result, desired: { ...result.desired, notes: [...result.desired.notes, note] } };
}

function invalidAfterUpgrade({ message, hint, location }: FileProblem): Note {
  return {
    code: "patches_outdated",
    severity: "warning",
    message: `The config isn't ready for the Talos version in Git: ${message}`,
    hint: `${hint ?? "Fix it before you upgrade."} \`talos-chatops validate\` lists all problems.`,
    location,
  };
}

function needsUpgrade(version: string): Note {
  return {
    code: "patches_need_upgrade",
    severity: "warning",
    message: `The patches are valid for the Talos version in Git, but not for the running ${version}`,
    hint: "Run `sync`, which upgrades the node before it applies the config.",
  };
}
