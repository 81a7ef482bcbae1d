/** Connects the `snapshots` settings to a destination: write, upload, then delete old snapshots. */

import { rm } from "node:fs/promises";
import { resolve, sep } from "node:path";
import type { Cluster } from "../../cluster/cluster.ts";
import { UserError } from "../../errors.ts";
import type { Waiting } from "../../health/probes.ts";
import type { Destination, SnapshotChecks, SnapshotSource, SnapshotStore } from "../../lifecycle/snapshot-store.ts";
import { type CheckOptions, createSnapshotChecks, refuseUnencrypted } from "./check-snapshots.ts";
import { openFolder } from "./folder.ts";
import { createFolderStore } from "./folder-store.ts";
import { listSnapshots } from "./list-snapshots.ts";
import { createSnapshotSource, type SnapshotSourceOptions } from "./snapshot-source.ts";

export interface SnapshotOptions extends Pick<SnapshotSourceOptions, "currentFolder">, CheckOptions {
  readonly root: string;
  /** Used if the settings name no directory. */
  readonly temporaryFolder: string;
  /** Folders that don't outlive the job. */
  readonly jobFolders?: readonly string[];
  /** Only in a workflow run. */
  readonly openArtifacts?: () => Promise<Destination>;
}

type SnapshotCluster = Pick<Cluster, "name" | "snapshots">;

export async function openSnapshots(
  cluster: SnapshotCluster,
  options: SnapshotOptions,
): Promise<SnapshotStore & SnapshotSource & SnapshotChecks> {
  const { directory: configured, recipients } = cluster.snapshots;
  const directory = resolve(options.root, configured ?? options.temporaryFolder);
  const isTemporary =
    configured === undefined ||
    options.jobFolders?.some((folder) => (directory + sep).startsWith(resolve(folder) + sep));
  const destination = (await openRemote(cluster, options)) ?? openFolder(directory);
  const source = createSnapshotSource({ ...options, cluster: cluster.name, destination });
  return {
    ...source,
    ...createSnapshotChecks(cluster, source, options),
    async keep(request, waiting) {
      await refuseUnencrypted(cluster, options);
      if (destination.upload && recipients.length === 0) throw new Error("uploads must be encrypted");
      const local = await createFolderStore({ directory, recipients }).keep(request, waiting);
      const url = await destination.upload?.(local.location, waiting).finally(() => rm(local.location));
      if (url === undefined && isTemporary) return { ...local, temporary: true };
      const retention = request.keepsOld ? {} : await deleteOld(cluster, request.name, destination, waiting);
      return { ...local, location: url ?? local.location, ...retention };
    },
  };
}

async function openRemote({ snapshots }: SnapshotCluster, options: SnapshotOptions): Promise<Destination | undefined> {
  if (snapshots.s3) return (await import("./bucket.ts")).openBucket(snapshots.s3, options.environment);
  return snapshots.artifact ? (options.openArtifacts?.() ?? unreachableArtifacts) : undefined;
}

const unreachableArtifacts: Destination = {
  location: "the workflow artifacts",
  async list() {
    throw new UserError("Cannot read snapshots from a terminal: they are workflow artifacts", {
      code: "snapshot_store_failed",
      hint: "Comment `/talos etcd snapshots` for their links. To restore one here, download it and pass its path.",
    });
  },
};

const dayMs = 86_400_000;

/** A failure is only a warning, because the new snapshot is safe. */
async function deleteOld({ name, snapshots }: SnapshotCluster, saved: string, from: Destination, waiting: Waiting) {
  if (snapshots.keep === undefined) return {};
  const { last = 1, days = 0 } = snapshots.keep;
  let deleted = 0;
  try {
    // Count from the new snapshot, so that a file with a future date can't push it out.
    const listed = (await listSnapshots(from, name, waiting)).filter(({ snapshot }) => snapshot.name <= saved);
    const newest = listed[0]?.snapshot;
    if (newest?.name !== saved) return { deleted };
    for (const { snapshot, file } of listed.slice(last).toReversed()) {
      if (Date.parse(newest.takenAt) - Date.parse(snapshot.takenAt) <= days * dayMs) break;
      await file.remove(waiting);
      deleted += 1;
    }
    return { deleted };
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return { deleted, warning: error.message };
  }
}
