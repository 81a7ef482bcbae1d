import { createHash } from "node:crypto";
import { createSnapshotChecks, type SnapshotCheckOptions } from "../../src/adapters/snapshots/check-snapshots.ts";
import { signSnapshot } from "../../src/adapters/snapshots/snapshot-signature.ts";
import { createSnapshotSource } from "../../src/adapters/snapshots/snapshot-source.ts";
import { signer } from "./signer.ts";

/** A fake etcd snapshot: pages, followed by their hash. A `fill` of over 32 KiB of random bytes defeats compression. */
export function makeSnapshot(pages: number, fill: number | Buffer = 7): Buffer {
  const content = Buffer.alloc(pages * 512, fill);
  return Buffer.concat([content, createHash("sha256").update(content).digest()]);
}

/** Streams bytes in chunks of equal size. */
export async function* inChunks(bytes: Uint8Array, size: number): AsyncGenerator<Uint8Array> {
  for (let start = 0; start < bytes.length; start += size) yield bytes.subarray(start, start + size);
}

/** Returns the files and a signature for each. */
export function withSignatures(files: Record<string, Uint8Array>, by = signer): Record<string, Uint8Array> {
  const signatures = Object.entries(files).map(([name, content]) => {
    const hash = createHash("sha256").update(content).digest("hex");
    return [`${name}.sig`, Buffer.from(signSnapshot({ name, bytes: content.length, hash }, by))];
  });
  return { ...Object.fromEntries(signatures), ...files };
}

/** @param files by name, such as `main-20261123T084026Z.db`. All with such a name count as signed. */
export function snapshotsInMemory(files: Map<string, Uint8Array>, options: SnapshotCheckOptions = { environment: {} }) {
  const list = async () =>
    Object.entries(withSignatures(Object.fromEntries(files))).map(([name, content]) => ({
      name,
      location: `/snapshots/${name}`,
      bytes: content.length,
      read: () => inChunks(content, 1024),
      remove: async () => void files.delete(name),
    }));
  const source = createSnapshotSource({
    cluster: "main",
    signer,
    destination: { location: "/snapshots", list },
    environment: {},
  });
  const cluster = { name: "main", snapshots: { recipients: [], beforeControlPlanes: true } };
  return { ...source, ...createSnapshotChecks(cluster, source, options) };
}
