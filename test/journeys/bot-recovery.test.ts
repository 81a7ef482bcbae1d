/** End to end: comments wipe the cluster and restore it, through the real bot, workflows and action. */

import { expect, test } from "vitest";
import { parseDocument } from "yaml";
import { temporaryFolder } from "../support/temporary-folder.ts";
import { startWhole } from "../support/whole-scene.ts";

const oldLock = {
  apiVersion: "coordination.k8s.io/v1",
  kind: "Lease",
  metadata: { name: "talos-chatops", namespace: "talos-chatops" },
  spec: { renewTime: "2020-01-01T00:00:00.000000Z" },
};

test("the bot wipes the cluster and restores it, each after an approval", async () => {
  const scene = await startWhole({
    speed: 100,
    violations: ["control-planes-down", "quorum-lost", "write-before-gate"],
  });
  const { cluster, repository, world } = scene;
  const directory = await temporaryFolder();
  scene.settle((text) => {
    const settings = parseDocument(text);
    settings.setIn(["clusters", "main", "snapshots"], { directory });
    return settings.toString();
  });
  const run = async (line: string) => {
    const comment = scene.say(`/talos ${line}`);
    await scene.approve(comment);
    expect(await scene.concluded(comment), scene.answersTo(comment).join()).toBe("success");
  };
  world.setRole(repository, "alice", "admin");

  cluster.kubernetes.createNamespace("media");
  await run("reset-cluster --confirm main");
  expect(cluster.nodes.map(({ machine }) => machine.stage)).toEqual(Array(3).fill("maintenance"));

  // The snapshot has the lock of reset-cluster. Skip the minute until it expires.
  const stop = cluster.kubernetes.api.store.onChange(({ object: { kind, metadata } }) => {
    if (kind !== "Lease" || metadata.name !== oldLock.metadata.name) return;
    stop();
    queueMicrotask(() => cluster.kubernetes.apply(oldLock));
  });
  await run("restore latest --confirm main");
  expect(cluster.nodes.map(({ machine }) => machine.isUp)).toEqual([true, true, true]);
  expect(cluster.kubernetes.get("namespaces", "media")).toBeDefined();
  scene.expectNoSecrets();
}, 600_000);
