/** Finds stored snapshots and verifies them. Decrypted data never reaches the disk. */
import { createHash, type Hash } from "node:crypto";
import { resolve } from "node:path";
import { UserError } from "../../errors.ts";
import type { Waiting } from "../../health/probes.ts";
import type { Destination, SnapshotSource, VerifiedSnapshot } from "../../lifecycle/snapshot-store.ts";
import { decryptAge, type Environment, readIdentities } from "./decrypt-age.ts";
import { findFile } from "./folder.ts";
import { listSnapshots, type SnapshotFile } from "./list-snapshots.ts";
import { createSnapshotCheck } from "./snapshot-stream.ts";

export interface SnapshotSourceOptions {
  readonly cluster: string;
  readonly destination: Destination;
  readonly environment: Environment;
  /** Allows paths, relative to this folder. A comment must never choose a file on the runner. */
  readonly currentFolder?: string | undefined;
}

export function createSnapshotSource(options: SnapshotSourceOptions): SnapshotSource {
  const { cluster, destination, environment } = options;
  return {
    list: async (waiting) => (await listSnapshots(destination, cluster, waiting)).map(({ snapshot }) => snapshot),
    async find(name, waiting) {
      const { snapshot, file } = await find(name, options, waiting);
      const hash = createHash("sha256");
      for await (const chunk of file.read(waiting)) hash.update(chunk);
      return { ...snapshot, fileHash: hash.digest("hex") };
    },
    fetch: async (name, waiting) => verify(await find(name, options, waiting), environment, waiting),
  };
}

async function find(name: string, options: SnapshotSourceOptions, waiting: Waiting): Promise<SnapshotFile> {
  const { cluster, destination, currentFolder } = options;
  // A local file must work while the bucket is down.
  const local = currentFolder !== undefined && /[./]/.test(name) && (await findFile(resolve(currentFolder, name)));
  if (local) {
    const { location, bytes, modified } = local;
    const encrypted = name.endsWith(".age");
    return { file: local, snapshot: { name: location, location, bytes, encrypted, takenAt: modified.toISOString() } };
  }
  const stored = await listSnapshots(destination, cluster, waiting);
  // A second `restore latest` must choose the same snapshot as the first.
  const found = stored.find(({ snapshot, file }) =>
    name === "latest" ? !snapshot.name.endsWith("-before-restore") : [snapshot.name, file.name].includes(name),
  );
  if (found !== undefined) return found;
  throw new UserError(`Cannot find the snapshot ${name} in ${destination.location}`, {
    code: "snapshot_unknown",
    hint: "Run `etcd snapshots` to list the snapshots.",
  });
}

async function verify(
  { snapshot, file }: SnapshotFile,
  environment: Environment,
  waiting: Waiting,
): Promise<VerifiedSnapshot> {
  const { name, encrypted } = snapshot;
  const identities = encrypted ? await readIdentities(name, environment) : [];
  let sha256 = "";
  async function* plaintextOf(stored: AsyncIterable<Uint8Array>, { signal }: Waiting) {
    const check = createSnapshotCheck();
    try {
      for await (const chunk of encrypted ? decryptAge(name, stored, identities) : stored) {
        check.update(chunk);
        yield chunk;
      }
    } catch (error) {
      throw signal.aborted ? signal.reason : error;
    }
    const checked = check.finish();
    if (checked.state === "truncated") throw invalid(name, "it is truncated, or has no checksum");
    if (checked.state === "damaged") throw invalid(name, "its checksum doesn't match");
    sha256 ||= checked.sha256;
    if (checked.sha256 !== sha256) throw invalid(name, "it was replaced after it was verified");
  }
  const hash = createHash("sha256");
  for await (const _ of plaintextOf(hashed(file.read(waiting), hash), waiting));
  const chunks = (reading: Waiting) => plaintextOf(file.read(reading), reading);
  return { ...snapshot, fileHash: hash.digest("hex"), sha256, chunks };
}

async function* hashed(chunks: AsyncIterable<Uint8Array>, hash: Hash) {
  for await (const chunk of chunks) {
    hash.update(chunk);
    yield chunk;
  }
}

function invalid(name: string, reason: string): UserError {
  const hint = "Choose another snapshot from `etcd snapshots`.";
  return new UserError(`Cannot use the snapshot ${name}: ${reason}`, { code: "snapshot_invalid", hint });
}
