/** Configures a destination for etcd snapshots. Without one, a successful upgrade deletes its snapshot. */
import { appendFile } from "node:fs/promises";
import { join } from "node:path";

/** The public key of `examples/secrets/age.txt`. */
const recipient = "age1tetlsjxtvp4fwef65wcr9tep5y9zwe3eqekn2zsv23892g93avwsw6fry2";

/** Lets the runners decrypt the snapshots. */
export const snapshotKeyVariables = {
  TALOS_SNAPSHOT_KEY_FILE: join(import.meta.dirname, "..", "..", "examples", "secrets", "age.txt"),
};

/** Stores encrypted snapshots next to a copy of the example, in the folder that the playground removes when it stops. */
export async function keepSnapshots(root: string, options: { readonly beforeControlPlanes: boolean }): Promise<void> {
  const snapshots = { directory: join(root, "..", "snapshots"), recipients: [recipient], ...options };
  await appendFile(join(root, ".github", "talos-chatops.yaml"), `    snapshots: ${JSON.stringify(snapshots)}\n`);
}
