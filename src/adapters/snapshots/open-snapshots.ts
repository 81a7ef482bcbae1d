/** Connects the `snapshots` settings to a destination: write, upload, then delete old snapshots. */

import { rm } from "node:fs/promises";
import { resolve, sep } from "node:path";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import type { Abortable } from "../../health/probes.ts";
import type { ClusterSigner } from "../../operations/ports/cluster-signer.ts";
import type {
  Destination,
  SnapshotChecks,
  SnapshotSource,
  SnapshotStore,
} from "../../operations/ports/snapshot-store.ts";
import { UserError } from "../../shared/errors.ts";
import { createSnapshotChecks, refuseUnencrypted, type SnapshotCheckOptions } from "./check-snapshots.ts";
import { deleteOld } from "./delete-old.ts";
import { openFolder } from "./folder.ts";
import { createFolderStore, writeSignature } from "./folder-store.ts";
import type { SnapshotPlace } from "./list-snapshots.ts";
import { type FileFacts, signatureSuffix, signSnapshot } from "./snapshot-signature.ts";
import { createSnapshotSource, type SnapshotSourceOptions } from "./snapshot-source.ts";

export interface SnapshotOptions extends Pick<SnapshotSourceOptions, "currentFolder">, SnapshotCheckOptions {
  readonly root: string;
  /** Used if the settings name no directory. */
  readonly temporaryFolder: string;
  /** Folders that don't outlive the job. */
  readonly jobFolders?: readonly string[];
  /** Only in a workflow run. */
  readonly openArtifacts?: () => Promise<Destination>;
}

type SnapshotCluster = Pick<Cluster, "name" | "snapshots">;

/** Opens the place where the cluster's snapshots are kept: a bucket, workflow artifacts or a folder. */
export async function openSnapshots(
  cluster: SnapshotCluster,
  options: SnapshotOptions & { readonly signer: ClusterSigner },
): Promise<SnapshotStore & SnapshotSource & SnapshotChecks> {
  const { directory: configured, recipients, keep } = cluster.snapshots;
  const directory = resolve(options.root, configured ?? options.temporaryFolder);
  const isTemporary =
    configured === undefined ||
    options.jobFolders?.some((folder) => (directory + sep).startsWith(resolve(folder) + sep));

  const destination = (await openRemote(cluster, options)) ?? openFolder(directory);
  const place = { cluster: cluster.name, destination, signer: options.signer };
  const source = createSnapshotSource({ ...options, ...place });

  return {
    ...source,
    ...createSnapshotChecks(cluster, source, options),
    async keep(request, abortable) {
      await refuseUnencrypted(cluster, options);
      if (destination.upload && recipients.length === 0) throw new Error("uploads must be encrypted");

      const { file, ...local } = await createFolderStore({ directory, recipients }).keep(request, abortable);
      const location = await signAndUpload(local.location, file, place, abortable);
      if (isTemporary && !destination.upload) return { ...local, temporary: true };

      const retention = keep && !request.keepsOld ? await deleteOld(request.name, keep, place, abortable) : {};
      return { ...local, location, ...retention };
    },
    discard: ({ location }) => removeLocal(location),
  };
}

/** Returns where the snapshot is now. The signature goes last, so that only a complete file has one. */
async function signAndUpload(
  path: string,
  file: FileFacts,
  { destination, signer }: SnapshotPlace,
  abortable: Abortable,
): Promise<string> {
  try {
    await writeSignature(path, signSnapshot(file, signer));
    const url = await destination.upload?.(path, abortable);
    await destination.upload?.(path + signatureSuffix, abortable);
    return url ?? path;
  } finally {
    if (destination.upload) await removeLocal(path);
  }
}

async function removeLocal(path: string): Promise<void> {
  for (const file of [path, path + signatureSuffix]) await rm(file, { force: true });
}

async function openRemote({ snapshots }: SnapshotCluster, options: SnapshotOptions): Promise<Destination | undefined> {
  if (snapshots.s3) return (await import("./bucket.ts")).openBucket(snapshots.s3, options.environment);
  if (!snapshots.artifact) return undefined;
  return options.openArtifacts?.() ?? unreachableArtifacts;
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
