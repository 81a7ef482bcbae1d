/** Turns a seed into a good change, and the ordinary troubles of the cluster that gets it. */
import * as fc from "fast-check";
import { sample, sometimes } from "../support/sample.ts";
import type { SceneOptions } from "../support/world/operate-scene.ts";
import { needsNoReboot, needsReboot, syncing } from "../support/world/sync-configs.ts";

export type UntidySchedule = ReturnType<typeof createUntidySchedule>;

/** What Git asks for, the commands that bring it to the nodes, and how often each node has to reboot for it. */
export const goodChanges = {
  config: { desired: { machine: needsNoReboot }, commands: ["sync", "apply all"], reboots: 0 },
  "config with reboot": { desired: { machine: needsReboot }, commands: ["sync", "apply all"], reboots: 1 },
  talos: { desired: { talos: "v1.13.9" }, commands: ["sync", "upgrade all"], reboots: 1 },
  kubernetes: { desired: { kubernetes: "v1.34.2" }, commands: ["sync", "upgrade-k8s"], reboots: 0 },
  all: { desired: { talos: "v1.13.9", kubernetes: "v1.34.2", machine: needsReboot }, commands: ["sync"], reboots: 1 },
  reboot: { desired: {}, commands: ["reboot all"], reboots: 1 },
} as const;

/** The limits in the settings, in seconds. All but the backup's are the defaults. */
export const limits = { backup: 300, storage: 600, drain: 600, reboot: 900, restart: 300 };
const daySeconds = 86_400;

/** When a trouble starts: some seconds after a share of the operation's writes. 0 is before the plan. */
const start = fc.record({
  percent: fc.oneof(fc.constant(0), fc.integer({ min: 1, max: 100 }), fc.integer({ min: 1, max: 100 })),
  delaySeconds: fc.oneof(fc.constant(0), fc.nat(90)),
});
const lasting = (...seconds: readonly number[]) => fc.record({ start, seconds: fc.constantFrom(...seconds) });
const some = <T>(arbitrary: fc.Arbitrary<T>, maxLength: number) => fc.array(arbitrary, { maxLength });

const machine = fc.record({
  zone: fc.constantFrom("a", "a", "b"),
  /** The disruption budget covers its pod. */
  isGuarded: fc.boolean(),
  bootSeconds: fc.constantFrom(20, 30, 30, 150, 780),
  restartSeconds: fc.constantFrom(12, 12, 12, 70, 240),
  /** The longest is above `drainTimeout`, but within the pod's grace period. */
  terminationSeconds: fc.constantFrom(2, 2, 2, 45, 280, 900),
  callMs: fc.constantFrom(0, 0, 300, 2500),
});

const size = fc.oneof(
  fc.constantFrom(
    { controlPlanes: 1, workers: 0 },
    { controlPlanes: 1, workers: 1 },
    { controlPlanes: 3, workers: 0 },
    { controlPlanes: 3, workers: 2 },
  ),
  fc.record({
    controlPlanes: fc.constantFrom(1, 3),
    workers: fc.integer({ min: 3, max: 8 }),
    maxUnavailable: fc.constantFrom(1, 2, 3, "50%", "100%"),
    hasZones: fc.boolean(),
  }),
);

const storage = fc.record({
  /** It is false while a node is drained, and for this long afterwards. */
  recoverySeconds: fc.constantFrom(0, 40, 400, 1000),
  warnings: some(lasting(120, 1500, daySeconds), 1),
  asksForRevert: sometimes(30, fc.constant(true)),
});

/** What looks like a bad change: an app that crashes, Flux updating a DaemonSet, a registry that is down for all. */
const lookAlike = fc.oneof(
  fc.record({ trouble: fc.constant("app" as const), when: lasting(40, 600, daySeconds) }),
  fc.record({ trouble: fc.constant("daemon-set" as const), when: lasting(20, 90, 240) }),
  fc.record({ trouble: fc.constant("registry" as const), when: lasting(20, 200, 2000) }),
);

/** What a test pod meets, whatever the change is. The webhook is tied to the last node. */
const podObstacle = fc.constantFrom("default-deny", "missing-image", "webhook");

/** What looks like apps that don't come back from a drain. */
const evictedApps = fc.constantFrom("slow", "updated", "scaled-up", "scaled-down");

const schedule = fc.record({
  change: fc.constantFrom(...(Object.keys(goodChanges) as (keyof typeof goodChanges)[])), // `keys` loses their type.
  usesSync: fc.boolean(),
  acceptsChecks: sometimes(20, fc.constant(true)),
  size,
  machines: fc.array(machine, { minLength: 11, maxLength: 11 }),
  /** For a pull, and for the snapshot of etcd. */
  pullSeconds: fc.constantFrom(0, 20, 200),
  backups: sometimes(65, some(lasting(20, 200, 420, 4000), 3)),
  storage: sometimes(65, storage),
  unreadableChecks: some(lasting(15, 200, 2000), 1),
  blockedBudget: sometimes(35, lasting(60, 400, 1500, 8000)),
  /** The last worker may be off. It is from before the plan, for this many seconds. */
  absentSeconds: sometimes(25, fc.constantFrom(300, 2000, Number.MAX_SAFE_INTEGER)),
  switchedOff: sometimes(30, fc.record({ when: lasting(30, 400, 3000), worker: fc.nat(7), mayBeOff: fc.boolean() })),
  /** Shorter than the lock's Lease. */
  silences: some(fc.record({ when: lasting(1, 4, 10), api: fc.oneof(fc.constant("kubernetes"), fc.nat(10)) }), 2),
  jobMinutes: sometimes(30, fc.constantFrom(30, 120, 360)),
  /** What follows each pause, in turn. */
  resumptions: fc.array(
    fc.record({ afterSeconds: fc.constantFrom(0, 600, 7200, daySeconds), repeatsCommand: fc.boolean() }),
    { minLength: 3, maxLength: 3 },
  ),
});

export function createUntidySchedule(seed: number) {
  const { machines, usesSync, size, storage, ...sampled } = sample(schedule, seed);
  const { commands } = goodChanges[sampled.change];
  const names = [...numbered("m", size.controlPlanes), ...numbered("w", size.workers)];
  const nodes = machines.slice(0, names.length).map((one, index) => ({ ...one, name: names[index] ?? "" }));

  // A check that asks for a revert gets one if it stays false, however good the change is.
  const alwaysRecovers = storage?.warnings.length === 0 && storage.recoverySeconds < limits.storage;
  return {
    ...sampled,
    lookAlike: [0, 3].includes(seed % 5) ? sample(lookAlike, seed) : undefined,
    podObstacle: seed % 3 === 0 ? sample(podObstacle, seed) : undefined,
    /** A search domain of each node has had a wildcard record all along. */
    hasOldWildcard: seed % 11 < 2,
    /** A test pod has room only on a drained node. */
    hasFullNodes: seed % 13 === 5,
    evictedApps: seed % 2 === 1 ? sample(evictedApps, seed) : undefined,
    /** Each app can only run on its own node. */
    pinsApps: seed % 7 < 3,
    /** The check for backups has `guards: reboots`. */
    guardsReboots: seed % 2 === 0,
    command: `${commands.at(usesSync ? 0 : -1)}${size.controlPlanes === 1 ? " --accept-downtime" : ""}`,
    pool: "maxUnavailable" in size ? size : undefined,
    nodes,
    workers: numbered("w", size.workers),
    storage: storage && { ...storage, asksForRevert: alwaysRecovers && storage.asksForRevert },
  };
}

function numbered(prefix: string, count: number): readonly string[] {
  return Array.from({ length: count }, (_, index) => `${prefix}${index + 1}`);
}

/** Describes the schedule's cluster, settings and repository. */
export function untidyOptions(schedule: UntidySchedule) {
  const { nodes, workers, change, switchedOff, absentSeconds } = schedule;
  const roleOf = (name: string) => (workers.includes(name) ? "worker" : "controlplane");
  return {
    ...syncing({}, goodChanges[change].desired),
    nodes: nodes.map(({ name, zone }) => ({ name, zone, role: roleOf(name) })),
    settings: `    operations: ${JSON.stringify(operationsOf(schedule))}\n    checks: ${JSON.stringify(checksOf(schedule))}\n`,
    // No gate can see a worker that is switched on or off between its reading and the write.
    violations: (switchedOff ?? absentSeconds) ? ["write-before-gate"] : [],
  } satisfies SceneOptions;
}

function operationsOf({ pool, workers, absentSeconds, switchedOff }: UntidySchedule) {
  const mayBeOff = switchedOff?.mayBeOff ? workers : workers.slice(absentSeconds ? -1 : workers.length);
  return {
    maxUnavailable: pool?.maxUnavailable,
    topologyKey: pool?.hasZones ? "topology.kubernetes.io/zone" : undefined,
    mayBeOff: mayBeOff.length > 0 ? mayBeOff : undefined,
  };
}

function checksOf({ backups, storage, guardsReboots }: UntidySchedule) {
  const guards = guardsReboots ? "reboots" : undefined;
  const backupCheck = { kind: "Backup", expr: 'status.phase != "InProgress"', timeout: `${limits.backup}s`, guards };
  const onFailure = storage?.asksForRevert ? "revert" : undefined;
  const storageCheck = { kind: "Storage", expr: 'status.health == "HEALTH_OK"', onFailure };
  const checks = [...(backups ? [backupCheck] : []), ...(storage ? [storageCheck] : [])];
  return checks.map((check) => ({ apiVersion: "v1", ...check }));
}
