/** Turns a seed into a cluster with replicated storage, a task for its owner, and everything that goes wrong. */
import * as fc from "fast-check";
import type { Part } from "../../../simulators/defects.ts";
import { sample, sometimes } from "../../support/sample.ts";
import { needsReboot } from "../../support/world/sync-configs.ts";
import { processFaults } from "../create-schedule.ts";

export type StorageSchedule = ReturnType<typeof createStorageSchedule>;
export type StorageFault = StorageSchedule["faults"][number];

export const changes = { talos: { talos: "v1.13.9" }, config: { machine: needsReboot } };

export interface Task {
  readonly command: string;
  /** How the repository differs from the nodes. */
  readonly change?: keyof typeof changes;
  /** The change breaks this part, so it is rolled back automatically, or reverted in Git. */
  readonly breaks?: Part;
  /** This part is broken on these nodes until they have the change. */
  readonly repairs?: { readonly part: Part; readonly nodes: readonly string[] };
}

const controlPlanes = ["m1", "m2", "m3"];
const some = <const T>(...values: readonly T[]) => fc.constantFrom(...values);
const subset = (names: readonly string[], minLength: number, maxLength: number) =>
  fc.shuffledSubarray([...names], { minLength, maxLength: Math.min(maxLength, names.length) });

const rollout = some<Task>(
  { command: "sync", change: "talos" },
  { command: "sync", change: "config" },
  { command: "upgrade all", change: "talos" },
  { command: "apply all", change: "config" },
);

function taskFor(names: readonly string[]): fc.Arbitrary<Task> {
  const commands = (node: string) => [
    "reboot all",
    `reboot ${node}`,
    `rollback ${node} --allow lose-fallback`,
    `shutdown ${node}`,
    `shutdown ${node} --force`,
    `reset ${node}`,
    `reset ${node} --partitions EPHEMERAL`,
  ];
  const repairs = fc.oneof(
    fc.record({ part: some<Part>("kubelet", "node"), nodes: subset(names, 1, 2) }),
    fc.record({ part: some<Part>("kube-scheduler", "kube-apiserver"), nodes: some(controlPlanes, ["m2"]) }),
  );

  return fc.oneof(
    rollout,
    some(...names.flatMap(commands)).map((command) => ({ command })),
    fc.tuple(rollout, some<Part>("kubelet", "node", "kube-scheduler")).map(([task, breaks]) => ({ ...task, breaks })),
    fc.tuple(rollout, repairs).map(([task, repairs]) => ({ ...task, command: "sync", repairs })),
  );
}

function longhornOn(names: readonly string[]) {
  const volume = fc.record({
    replicaNodes: some(1, 2, 2, 2, 2, 3).chain((count) => subset(names, count, count)),
    isUsed: some(true, true, true, false),
    pinnedTo: sometimes(40, some(...names)),
  });
  return fc.record({
    volumes: fc.array(volume, { minLength: 1, maxLength: 4 }),
    rebuildMs: some(20_000, 120_000, 400_000),
    replenishMs: some(600_000, 86_400_000),
    diskPath: some("/var/lib/longhorn/", "/var/lib/longhorn/", "/var/mnt/longhorn"),
    drainPolicy: some("always-allow", "always-allow", "allow-if-replica-is-stopped", "block-if-contains-last-replica"),
    rebuildsOffline: some(false, false, true),
  });
}

function cephOn(names: readonly string[]) {
  return fc.record({
    osdNodes: subset(names, 3, 5),
    osdsPerNode: some(1, 1, 2),
    monNodes: sometimes(50, subset(names, 3, 3)),
    recoveryMs: some(15_000, 100_000, 400_000),
    hasBudgets: fc.boolean(),
  });
}

const longhornFaults = ["replica", "replica", "replica", "disk", "disk", "managers"] as const;
const cephFaults = ["osd-crash", "osd-crash", "osd-crash", "osd-hang", "mon-crash", "operator"] as const;

function faultOn(names: readonly string[], { hasLonghorn, hasCeph }: Record<"hasLonghorn" | "hasCeph", boolean>) {
  const own = [...(hasLonghorn ? longhornFaults : []), ...(hasCeph ? cephFaults : [])];
  return fc.record({
    kind: fc.oneof(some(...own), some(...own), some(...own, "kubelet", "kubelet", "api", "api", "power")),
    node: some(...names),
    /** It starts after the nth write of this kind, or before the first plan. */
    after: some("start", "cordon", "cordon", "evict", "evict", "install", "apply", "reboot", "uncordon", "save"),
    nth: fc.oneof(some(1), fc.integer({ min: 1, max: names.length })),
    delaySeconds: some(0, 0, 0, 1, 5, 40, 100),
    seconds: some(20, 100, 400, 3000),
  });
}

const run = fc.record({
  /** The first run always uses the task's command. `revert` reverts the change in Git, and syncs that. */
  step: some("command", "command", "continue", "continue", "revert"),
  flag: sometimes(35, some("--no-drain", "--allow failing-checks", "--without-lock")),
  consents: some(true, false, false, false, false),
  faults: sometimes(60, processFaults),
  secondsUntilNext: some(0, 20, 100, 1000),
});

export function createStorageSchedule(seed: number) {
  const schedule = fc.tuple(some(0, 0, 1, 5), some("Longhorn", "Longhorn", "Longhorn", "Ceph", "Ceph", "both"));
  const sampled = sample(
    schedule.chain(([workerCount, systems]) => {
      const workers = Array.from({ length: workerCount }, (_, index) => `w${index + 1}`);
      const names = [...controlPlanes, ...workers];
      // Only workers change in batches.
      const hosts = workers.length > 2 ? workers : names;
      const has = { hasLonghorn: systems !== "Ceph", hasCeph: systems !== "Longhorn" };

      return fc.record({
        names: fc.constant(names),
        task: taskFor(names),
        longhorn: has.hasLonghorn ? longhornOn(hosts) : fc.constant(undefined),
        ceph: has.hasCeph ? cephOn(hosts) : fc.constant(undefined),
        hasChecks: fc.boolean(),
        autoRevert: some(true, true, true, false),
        maxUnavailable: some(2, 3),
        faults: fc.array(faultOn(hosts, has), { minLength: 1, maxLength: 4 }),
        /** The faults of the storage itself don't end, so the owner needs the consent. */
        hasLastingFaults: some(true, false, false, false, false),
        runs: fc.array(run, { minLength: 1, maxLength: 4 }),
      });
    }),
    seed,
  );

  // An automatic rollback is only at risk if a fault starts between the node's two reboots, and the node's own copy
  // survives the first. The replica of an unused volume does.
  const { task, names, longhorn } = sampled;
  const [first, ...others] = sampled.faults;
  if (!task.breaks || first === undefined) return sampled;

  const canary = names.includes("w1") && task.breaks !== "kube-scheduler" ? "w1" : "m2";
  const unused = { replicaNodes: [...new Set([canary, first.node])], isUsed: false, pinnedTo: undefined };
  return {
    ...sampled,
    longhorn: longhorn && { ...longhorn, volumes: [...longhorn.volumes, unused] },
    faults: [{ ...first, after: "reboot", nth: 1, seconds: 3000 }, ...others],
  };
}
