/** A write can arrive late or twice, so it names the state that it was decided on. contract/ shows that servers obey. */
import { expect, test } from "vitest";
import type { CallApi } from "../../../src/adapters/kubernetes/connection/call-api.ts";
import { createManifestControl } from "../../../src/adapters/kubernetes/control/manifests.ts";
import { startElection } from "../../../src/adapters/kubernetes/control/start-election.ts";
import { createLeftovers } from "../../../src/adapters/kubernetes/leftovers/create-leftovers.ts";
import { createPermitStore } from "../../../src/adapters/kubernetes/lock/permit-store.ts";
import { managedBy } from "../../../src/shared/managed-by.ts";

const abortable = { signal: new AbortController().signal };
const metadata = { name: "settings", namespace: "lock" };
const configMap = { apiVersion: "v1", kind: "ConfigMap", metadata };
const sameVersion = { resourceVersion: "7" };
const sameUid = { uid: "first" };

const discovery: Readonly<Record<string, object>> = {
  "/apis": { groups: [] },
  "/api": { versions: ["v1"] },
  "/api/v1": { resources: [{ name: "configmaps", kind: "ConfigMap", namespaced: true, verbs: ["get"] }] },
};

/** Returns the body of the first write to a server that has the same object at every path. */
async function recordFirstWrite(write: (call: CallApi) => Promise<unknown>): Promise<unknown> {
  const live = { metadata: { ...metadata, ...sameVersion, ...sameUid, labels: managedBy } };
  const bodies: unknown[] = [];
  await write(async ({ method = "GET", path, body }) => {
    if (method !== "GET") bodies.push(body);
    return { status: 200, headers: {}, text: JSON.stringify(discovery[path] ?? live) };
  });
  return bodies[0];
}

test.each<{ name: string; write: (call: CallApi) => Promise<unknown>; body: object }>([
  {
    name: "putObject() can't overwrite a later change",
    write: (call) => createManifestControl(call).putObject(configMap, abortable),
    body: { metadata: sameVersion },
  },
  {
    name: "removeObject() can't delete a new object of the same name",
    write: (call) =>
      createManifestControl(call).removeObject({ group: "", version: "v1", kind: "ConfigMap", ...metadata }, abortable),
    body: { preconditions: sameUid },
  },
  {
    name: "startElection() can't overwrite a Lease that it hasn't read",
    write: (call) => startElection(call, "kube-scheduler", { ...abortable, now: () => new Date(0) }),
    body: { metadata: sameVersion },
  },
  {
    name: "removeLock() can't delete a lock that was acquired meanwhile",
    write: (call) => createLeftovers(call, "lock").removeLock(abortable),
    body: { preconditions: sameVersion },
  },
  {
    name: "removeNamespace() can't delete a new namespace of the same name",
    write: (call) => createLeftovers(call, "lock").removeNamespace("lock", abortable),
    body: { preconditions: sameUid },
  },
  {
    name: "revoke() can't delete the permit of a later operation",
    write: (call) => createPermitStore(call, "lock").revoke(sameUid.uid, abortable),
    body: { preconditions: sameUid },
  },
])("$name", async ({ write, body }) => {
  expect(await recordFirstWrite(write)).toMatchObject(body);
});
