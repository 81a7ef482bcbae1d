/** topf generates each config in the form of the Talos version that the node runs, not the one in Git. */
import { type Desired, desireNodes } from "../config/desire-nodes.ts";
import type { LiveReading } from "../diff/live-nodes.ts";
import type { Note } from "../shared/errors.ts";
import type { Revision } from "./open-revision.ts";
import type { PlanRequest } from "./plan-request.ts";

/** `sync` applies the config after the upgrade. If merging approves a sync, the diff has to show that config too. */
export function followsRunningVersion({ cluster, command }: PlanRequest): boolean {
  if (cluster.config.topf === undefined) return false;
  return /^apply\b/.test(command) || (/^diff\b/.test(command) && cluster.onMerge !== "sync");
}

/** @param built rendered for the versions in Git, in the order of `nodes` and `readings` */
export function desireForRunning(
  { command }: PlanRequest,
  { cluster, nodes, context }: Revision,
  built: readonly Desired[],
  readings: readonly (LiveReading | undefined)[],
): Promise<readonly Desired[]> {
  const desire = async (forGit: Desired, index: number): Promise<Desired> => {
    const reading = readings[index];
    if (reading?.kind !== "read") return forGit;
    const { version } = reading.live;
    const running = { ...context, runningVersion: version };
    const [forNode = forGit] = await desireNodes(cluster, nodes.slice(index, index + 1), running, { concurrency: 1 });
    const [now, later] = [problemOf(forNode), problemOf(forGit)];
    if (later && !now) return withNote(forNode, invalidAfterUpgrade(later));
    if (!now || later) return forNode;
    return withNote(/^diff\b/.test(command) ? forGit : forNode, needsUpgrade(version));
  };
  return Promise.all(built.map(desire));
}

type Problem = Pick<Note, "message" | "location">;

function problemOf(one: Desired): Problem | undefined {
  return one.kind === "failed" ? one.error : one.desired.notes.find(({ severity }) => severity === "error");
}

function withNote(one: Desired, note: Note): Desired {
  return one.kind === "failed" ? one : { ...one, desired: { ...one.desired, notes: [...one.desired.notes, note] } };
}

function invalidAfterUpgrade({ message, location }: Problem): Note {
  return {
    code: "patches_outdated",
    severity: "warning",
    message: `The patches don't fit the Talos version in Git: ${message}`,
    hint: "Fix them before you upgrade. talos-chatops validate lists all problems.",
    location,
  };
}

function needsUpgrade(version: string): Note {
  return {
    code: "patches_need_upgrade",
    severity: "warning",
    message: `The patches fit the Talos version in Git, but not the running ${version}`,
    hint: "Use sync instead of apply. It upgrades the node first.",
  };
}
