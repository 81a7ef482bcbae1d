import { readFile } from "node:fs/promises";
import { buffer } from "node:stream/consumers";
import { generateX25519Identity, identityToRecipient } from "age-encryption";
import { expect, test } from "vitest";
import { openSnapshots } from "../../src/adapters/snapshots/open-snapshots.ts";
import { configMap } from "../adapters/kubernetes/contract/objects.ts";
import { abortable, openNamespace } from "../adapters/kubernetes/contract/open-namespace.ts";
import { ManualClock } from "../support/manual-clock.ts";
import { signer } from "../support/signer.ts";
import { inChunks } from "../support/snapshot.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";
import { startControlPlane } from "./support/start-control-plane.ts";

const password = "correct horse battery";
const secret = { apiVersion: "v1", kind: "Secret", metadata: { name: "login" }, stringData: { password } };

test("a snapshot of etcd goes through the store, is restored, and serves its objects and its lock again", async () => {
  const controlPlane = await startControlPlane();
  const { kubeconfig, etcd } = controlPlane;
  const { apply, read, connect } = await openNamespace(async () => ({ kubeconfig, compact: etcd.compact }));
  const store = await openStore();

  /** A process whose time stands still until the test advances its clock. */
  const start = () => {
    const clock = new ManualClock(new Date());
    const timers = { elapsedMs: () => clock.now().getTime(), after: clock.after.bind(clock) };
    const { lock } = connect({ now: () => clock.now(), timers });
    return { clock, read: lock.read, acquire: (name: string) => lock.acquire({ name, identity: name }, abortable) };
  };

  // An operation holds the lock while it takes its snapshot.
  const saved = await apply(secret);
  const held = await start().acquire("upgrade");
  const bytes = await etcd.snapshot();
  const save = (name: string, chunks: Uint8Array) => store.keep({ name, chunks: inChunks(chunks, 32_768) }, abortable);
  const { location } = await save("main-20261123T084026Z", bytes);
  expect(bytes.includes(password)).toBe(true);
  expect((await readFile(location)).includes(password)).toBe(false);
  await expect(save("main-20261124T084026Z", bytes.subarray(0, -4096))).rejects.toMatchObject({
    code: "snapshot_invalid",
  });

  await held.release({});
  await apply({ ...secret, stringData: { password: "changed" } });
  await apply(configMap("later"));
  await controlPlane.stop();
  await etcd.restore(await buffer((await store.fetch("latest", abortable)).chunks(abortable)));
  await controlPlane.start();
  expect(await read(secret)).toEqual(saved);
  expect(await read(configMap("later"))).toBeUndefined();

  // The snapshot has the lock of an operation that is long over, so the next one waits until it expires.
  const next = start();
  expect(await next.read(abortable)).toMatchObject({ kind: "operation", holder: { name: "upgrade" } });
  next.clock.advance(60_000);
  await next.acquire("restore");
});

/** A folder of snapshots that are encrypted and signed. */
async function openStore() {
  const directory = await temporaryFolder();
  const identity = await generateX25519Identity();
  const snapshots = { directory, recipients: [await identityToRecipient(identity)], beforeControlPlanes: true };
  const options = {
    root: directory,
    temporaryFolder: directory,
    environment: { TALOS_SNAPSHOT_KEY: identity },
    signer,
  };
  return await openSnapshots({ name: "main", snapshots }, options);
}
