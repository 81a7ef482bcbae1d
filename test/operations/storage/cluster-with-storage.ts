/** Three nodes with replicated storage, a new Talos release in the repository, and by default no check. */

import { expect } from "vitest";
import type { OperationPlan, OperationResult } from "../../../src/operations/operate.ts";
import { UserError } from "../../../src/shared/errors.ts";
import { copyCommand } from "../../support/shown-commands.ts";
import { nodesNamed, upgrade } from "../../support/world/lacking.ts";
import { Longhorn, type LonghornVolume } from "../../support/world/longhorn.ts";
import { noticeOf } from "../../support/world/notice-of.ts";
import { operateScene, type RunOptions, type Scene, type SceneOptions } from "../../support/world/operate-scene.ts";
import { Rook, type RookLayout } from "../../support/world/rook.ts";
import type { World } from "../../support/world/world.ts";

export const minute = 60_000;
export const consent = "--allow last-copy";
export const faulted = { state: "detached", robustness: "faulted" };

export interface StorageOptions extends SceneOptions {
  readonly checks?: readonly unknown[];
}

export async function startCluster({ checks = [], settings = "", ...options }: StorageOptions = {}) {
  const allSettings = `    checks: ${JSON.stringify(checks)}\n${settings}`;
  const repository = { ...upgrade, nodes: nodesNamed("m1", "m2", "m3"), ...options, settings: allSettings };
  return { ...(await operateScene(repository)), repository };
}

/** The volume has two replicas, on m2 and m3, which are also the first two nodes to change. */
export async function clusterWithLonghorn(options?: StorageOptions) {
  const scene = await startCluster(options);
  const longhorn = new Longhorn(scene.world);
  Object.assign(longhorn, { numberOfReplicas: 2, replicaNodes: ["m2", "m3"], hasInstanceManagers: true });
  longhorn.follow();
  return { ...scene, longhorn };
}

export async function clusterWithRook(options: StorageOptions & RookLayout & { intervalSeconds?: number } = {}) {
  const scene = await startCluster(options);
  return { ...scene, rook: new Rook(scene.world, options.intervalSeconds, "rook-ceph", options) };
}

export type LonghornScene = Awaited<ReturnType<typeof clusterWithLonghorn>>;
export type RookScene = Awaited<ReturnType<typeof clusterWithRook>>;

/** Leaves a volume with one of its two replicas, and without a place for the other. */
export function leaveLastCopy(volume: LonghornVolume, node: string): void {
  Object.assign(volume, { numberOfReplicas: 2, replicaNodes: [node] });
}

/** Returns run options that call `act` after each write with this prefix. */
export function afterWrite(world: World, prefix: string, act: (write: string) => unknown) {
  const process = world.process("run");
  process.afterWrite = (write) => write.startsWith(prefix) && act(write);
  return { process };
}

/** Like `afterWrite`, but only calls `act` once. */
export function afterFirst(world: World, prefix: string, act: () => unknown) {
  const pending = [act];
  return afterWrite(world, prefix, () => pending.pop()?.());
}

/** Returns run options whose process dies right after its first write with this prefix. */
export function killedAfter(world: World, prefix: string) {
  const options = afterWrite(world, prefix, () => Object.assign(options.process, { dead: true }));
  return options;
}

/** Makes the lists of one kind fail while the condition holds. */
export function failToList(world: World, kind: string, when = () => true): void {
  const { resources } = world;
  world.resources = (query) => {
    if (query.kind !== kind || !when()) return resources(query);
    throw new UserError(`Cannot list ${kind}`, { code: "kubernetes_failed" });
  };
}

export const cannotListFolders: RunOptions["probes"] = ({ machines }) => ({
  machines: { ...machines, folders: () => Promise.reject(new UserError("Access denied", { code: "node_failed" })) },
});

export const approvalOf = ({ digest }: OperationPlan) => ({ approval: { digest: digest.value, parts: digest.parts } });

export const storageFindings = ({ findings }: Pick<OperationPlan, "findings">) =>
  findings.filter(({ code }) => code.startsWith("storage_"));

/** Copies the command with the consent from an operation's notification. */
export async function offerIn(scene: Scene, result: OperationResult | undefined): Promise<string> {
  const offered = copyCommand((await noticeOf(scene, result))?.hint ?? "", "--allow");
  expect(offered).toContain("last-copy");
  return offered;
}

export const cordonedIn = ({ nodes }: World) => nodes.filter(({ cordon }) => cordon).map(({ node }) => node.name);
