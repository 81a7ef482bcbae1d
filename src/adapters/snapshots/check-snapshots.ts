/** Checks in advance, without writing anything, whether a snapshot can be saved or restored. */
import type { Cluster } from "../../desired/cluster/cluster.ts";
import type { SnapshotChecks, SnapshotProblem, SnapshotSource } from "../../operations/ports/snapshot-store.ts";
import { UserError } from "../../shared/errors.ts";
import type { Environment } from "../../shared/proxy/choose-proxy.ts";
import { readIdentities } from "./decrypt-age.ts";

export interface SnapshotCheckOptions {
  readonly environment: Environment;
  /** Set only in a workflow run, where the approved job can have secrets that the plan job lacks. */
  readonly workflow?: { isPublic(): Promise<boolean> } | undefined;
}

type SnapshotCluster = Pick<Cluster, "name" | "snapshots">;

/** Creates the checks that tell a plan why a snapshot couldn't be saved or restored. */
export function createSnapshotChecks(
  cluster: SnapshotCluster,
  source: SnapshotSource,
  options: SnapshotCheckOptions,
): SnapshotChecks {
  const { environment, workflow } = options;
  const { s3 } = cluster.snapshots;
  const hasAllSecrets = workflow === undefined;

  return {
    async whyNotSaved() {
      const encryptionProblem = await problemOf(refuseUnencrypted(cluster, options));
      if (encryptionProblem !== undefined || s3 === undefined) return encryptionProblem;

      const { requireAccessKey } = await import("./bucket.ts");
      return problemOf(requireAccessKey({ environment, location: s3.url }, "save a snapshot in"), hasAllSecrets);
    },
    async whyNotRestored({ name, encrypted }, abortable) {
      const keyProblem = encrypted ? await problemOf(readIdentities(name, environment), hasAllSecrets) : undefined;
      return keyProblem ?? problemOf(source.fetch(name, abortable));
    },
  };
}

/**
 * Refuses a snapshot without encryption in a public repository, where one mistake would publish every secret.
 * @throws UserError `snapshot_refused`
 */
export async function refuseUnencrypted({ name, snapshots }: SnapshotCluster, { workflow }: SnapshotCheckOptions) {
  if (snapshots.recipients.length > 0 || !(await workflow?.isPublic())) return;
  throw new UserError(`Cannot take an unencrypted snapshot of ${name}: the repository is public`, {
    code: "snapshot_refused",
    hint: "Add age recipients to `snapshots.recipients` in the settings.",
  });
}

/** Returns the check's UserError as a problem. A missing secret isn't certain if a later job may have that secret. */
async function problemOf(check: Promise<unknown>, isCertain = true): Promise<SnapshotProblem | undefined> {
  try {
    await check;
    return undefined;
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return { error, isCertain };
  }
}
