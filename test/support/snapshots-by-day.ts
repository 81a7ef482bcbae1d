import { buffer } from "node:stream/consumers";
import { generateX25519Identity, identityToRecipient } from "age-encryption";
import { openSnapshots, type SnapshotOptions } from "../../src/adapters/snapshots/open-snapshots.ts";
import type { SnapshotSettings } from "../../src/desired/cluster/cluster.ts";
import { signer } from "./signer.ts";
import { inChunks, makeSnapshot } from "./snapshot.ts";
import { temporaryFolder } from "./temporary-folder.ts";

const waiting = new AbortController();
const identity = await generateX25519Identity();
export const recipients = [await identityToRecipient(identity)];
export const [accessKeyId, secretAccessKey] = ["access-key", "secret-key"];
export const environment = {
  TALOS_SNAPSHOT_KEY: identity,
  S3_ACCESS_KEY_ID: accessKeyId,
  S3_SECRET_ACCESS_KEY: secretAccessKey,
};
export const nameOf = (day: number) => `main-202611${day}T020000Z`;

/** Opens the snapshots of the cluster `main`. Each one is named after a day in November 2026. */
export async function openByDay(settings: Partial<SnapshotSettings>, options: Partial<SnapshotOptions> = {}) {
  const root = await temporaryFolder();
  const cluster = { name: "main", snapshots: { recipients, beforeControlPlanes: true, ...settings } };
  const store = await openSnapshots(cluster, { root, temporaryFolder: root, environment, signer, ...options });
  return {
    root,
    save: (day: number, bytes = makeSnapshot(4), keepsOld = false) =>
      store.keep({ keepsOld, name: nameOf(day), chunks: inChunks(bytes, 65_536) }, waiting),
    days: async () => (await store.list(waiting)).map(({ takenAt }) => new Date(takenAt ?? "").getUTCDate()),
    list: () => store.list(waiting),
    read: async (name: string) => buffer((await store.fetch(name, waiting)).chunks(waiting)),
    readLatest: async () => buffer((await store.fetch("latest", waiting)).chunks(waiting)),
  };
}
