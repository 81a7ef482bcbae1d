/** Storage can be installed after `setup`, so each plan looks for storage that no check covers. */

import { describe, expect, it } from "vitest";
import { UserError } from "../../src/shared/errors.ts";
import { nodesNamed, outcomeOf, sysctl, upgrade } from "../support/world/lacking.ts";
import { Longhorn } from "../support/world/longhorn.ts";
import { operateScene, type Scene, type SceneOptions } from "../support/world/operate-scene.ts";
import { Rook } from "../support/world/rook.ts";
import { syncing } from "../support/world/sync-configs.ts";

const startCluster = (options: SceneOptions = {}) =>
  operateScene({ ...upgrade, nodes: nodesNamed("m1", "m2", "m3"), ...options });

async function storageFindings({ prepare }: Scene, command = "sync") {
  return (await prepare(command)).findings.filter(({ code }) => code.startsWith("storage_"));
}

const checkJob = (name: string) => ({
  settings: "    jobs: [{ file: job.yaml, when: check }]\n",
  files: {
    "job.yaml": JSON.stringify({
      apiVersion: "batch/v1",
      kind: "Job",
      metadata: { name, namespace: "default" },
      spec: { template: { spec: { containers: [{ name: "check", image: "example.test/check:1" }] } } },
    }),
  },
});

describe.each([
  { name: "Ceph", Storage: Rook, other: "{ apiVersion: ceph.rook.io/v1, kind: CephCluster, expr: has(status.phase) }" },
  {
    name: "Longhorn",
    Storage: Longhorn,
    other: "{ apiVersion: longhorn.io/v1beta2, kind: Volume, expr: has(status.state) }",
  },
])("a plan in a cluster with $name", ({ name, Storage, other }) => {
  async function findingsWith(options: SceneOptions, command?: string) {
    const scene = await startCluster(options);
    new Storage(scene.world);
    return storageFindings(scene, command);
  }

  it("warns without a check, and its hint has a check that ends the warning", async () => {
    const [warning] = await findingsWith({});
    expect(warning).toMatchObject({
      code: "storage_unchecked",
      severity: "warning",
      message: expect.stringContaining(name),
    });

    const check = /`(\{.*\})`/.exec(warning?.hint ?? "")?.[1];
    const scene = await startCluster({ settings: `    checks: [${check}]\n` });
    new Storage(scene.world);
    expect((await scene.prepare("sync")).findings).toEqual([]);
  });

  it.each([
    { situation: "a check reads something else", options: { settings: `    checks: [${other}]\n` }, count: 1 },
    { situation: "a check Job is about something else", options: checkJob("backups"), count: 1 },
    { situation: "a check Job names it", options: checkJob(`${name.toLowerCase()}-health`), count: 0 },
    { situation: "the drain is skipped", command: "reboot m1 --no-drain", count: 1 },
    { situation: "no node reboots", options: sysctl, count: 0 },
    { situation: "only Kubernetes is upgraded", options: syncing({}, { kubernetes: "v1.34.2" }), count: 0 },
    { situation: "a node is shut down", command: "shutdown m1", count: 0 },
  ])("has $count warnings if $situation", async ({ options = {}, command, count }) => {
    expect(await findingsWith(options, command)).toHaveLength(count);
  });
});

describe("a plan that reboots a node", () => {
  it("doesn't warn of an external Ceph cluster", async () => {
    const scene = await startCluster();
    scene.world.resources = ({ kind }) => (kind === "CephCluster" ? [{ spec: { external: { enable: true } } }] : []);
    expect(await storageFindings(scene)).toEqual([]);
  });

  it("says so if it can't look for storage, and isn't blocked", async () => {
    const scene = await startCluster();
    scene.world.resources = ({ kind }) => {
      if (kind !== "Volume") return [];
      throw new UserError("Cannot list Volume", { code: "kubernetes_failed" });
    };
    expect(await storageFindings(scene)).toMatchObject([
      { code: "storage_unreadable", evidence: ["Cannot list Volume"] },
    ]);
    expect(outcomeOf(await scene.operate("sync"))).toBe("succeeded");
  });
});
