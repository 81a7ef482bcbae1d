/** Checks the stored etcd snapshots, because backups can stop or be deleted without anyone noticing. */

import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { openArtifacts } from "../../adapters/github/artifacts.ts";
import type { GitHub } from "../../adapters/github/connect-github.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { hasBackups } from "../../desired/cluster/runner-needs.ts";
import { openSnapshotSource } from "../../open-cluster.ts";
import { maxBackupGapMs } from "../../operations/engine/gates/gate-snapshots.ts";
import type { StoredSnapshot } from "../../operations/ports/snapshot-store.ts";
import { utcText } from "../../report/describe-time.ts";
import { UserError } from "../../shared/errors.ts";
import type { CommandCall } from "../terminal/command.ts";
import { clusterOptions, type Repository, withContextOption } from "../terminal/open-repository.ts";
import { type Finding, findingsOf } from "./finding.ts";

const { ok, unknown, warning } = findingsOf("settings");

const dayMs = 86_400_000;
/** How far back gaps are reported. Older gaps are ignored, because nobody can fix them. */
const recentMs = 7 * dayMs;

/**
 * Checks that the cluster has a signed snapshot for every recent day.
 *
 * @param cluster must come from the default branch, because the access key is used with the bucket in its settings
 */
export async function examineBackups(
  call: CommandCall,
  cluster: Cluster,
  { repository, github }: { readonly repository: Repository; readonly github: GitHub },
): Promise<readonly Finding[]> {
  if (!hasBackups(cluster)) return [];

  const { directory, s3 } = cluster.snapshots;
  const unchecked = (reason: string) => [
    unknown(
      "backup_unknown",
      `The backups of the cluster ${cluster.name} were not checked. ${reason}`,
      "Comment /talos etcd snapshots.",
    ),
  ];
  if (s3 && call.options.flag("offline")) return unchecked("--offline skips the bucket");
  if (directory && !existsSync(resolve(repository.root, directory)))
    return unchecked("The backup folder doesn't exist on this machine");

  try {
    // The URLs are only for links to the artifacts, which this check doesn't show.
    const artifacts = openArtifacts(github, { repositoryUrl: "", runUrl: "" });
    const options = { ...clusterOptions(call, repository), openArtifacts: async () => artifacts };
    const source = await openSnapshotSource(withContextOption(cluster, call), options);
    return [checkStored(cluster, await source.list(call), Date.now())];
  } catch (failure) {
    if (!(failure instanceof UserError)) throw failure;
    return unchecked(failure.message);
  }
}

/** Reports a missing or old backup, or a recent gap. `snapshots` are sorted from new to old. */
export function checkStored(
  { name }: Pick<Cluster, "name">,
  snapshots: readonly StoredSnapshot[],
  now: number,
): Finding {
  const times = snapshots
    .filter(({ signed }) => signed)
    .map(({ takenAt = "" }) => Date.parse(takenAt))
    .filter((time) => time <= now);
  const hint =
    "Check the schedule workflow's recent runs, and who can delete snapshots. To take a snapshot now, run that workflow in snapshot mode.";

  const [newest] = times;
  if (newest === undefined)
    return warning("backup_empty", `The cluster ${name} has no signed snapshot to restore`, hint);
  if (now - newest > maxBackupGapMs) {
    return warning("backup_old", `The newest snapshot of the cluster ${name} is from ${utcText(newest)}`, hint);
  }

  let later = newest;
  for (const earlier of times) {
    // The length of a gap isn't enough: retention keeps the first snapshot of each day (UTC), so those of consecutive
    // days can be almost 48 hours apart.
    const skipsDay = Math.floor(later / dayMs) - Math.floor(earlier / dayMs) > 1;
    const isLong = later - earlier > maxBackupGapMs;
    const endedRecently = now - later <= recentMs;
    if (isLong && skipsDay && endedRecently) {
      return warning(
        "backup_gap",
        `The cluster ${name} has no snapshot between ${utcText(earlier)} and ${utcText(later)}`,
        hint,
      );
    }
    later = earlier;
  }
  return ok("backup_recent", `The newest snapshot of the cluster ${name} is from ${utcText(newest)}`);
}
