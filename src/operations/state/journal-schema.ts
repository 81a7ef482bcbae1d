/** The stored form of the *journal*: an operation's progress, with everything that `continue` needs to resume it. */
import * as z from "zod/mini";
import { evictedAppSchema } from "../../health/apps/evicted-app-schema.ts";
import { effectBaselineSchema } from "../../health/effects/effect-baseline-schema.ts";
import { formatVersions } from "../../shared/stored-format.ts";
import { growingName, storedObject } from "../../shared/stored-schema.ts";
import type { ImageField } from "../../talos/images/kubernetes-images.ts";
import type { WorkName, WriteStep } from "./operation.ts";

/** The largest valid JavaScript date. */
const latestTime = 8.64e15;
const texts = z.array(z.string());

/** A node's state before its change, used to detect regressions and to revert. */
export const baselineSchema = storedObject({
  /** The SHA-256 of the config to restore. Undefined if the change can't be reverted. */
  config: z.optional(z.string()),
  /** The previous image, if only the image changes. Any run can rebuild the previous config from it. */
  image: z.optional(storedObject({ field: growingName<ImageField>(), reference: z.string() })),
  /** The Talos version, schematic and boot entry, from `bootedSystem`. */
  system: z.string(),
  kubernetesName: z.optional(z.string()),
  memberId: z.optional(z.string()),
  /** The extensions that a custom image has to keep. */
  extensions: z.optional(texts),
  /** The problems that the node already had, such as `service/etcd`. */
  symptoms: texts,
  /** The user's checks passed before the change. Only then can the change be blamed for a failing check. */
  passedChecks: z.boolean(),
  /** The runner could reach the node's own API server, which must also be reachable after the change. */
  servedApi: z.optional(z.boolean()),
  /** The endpoints at which the node accepted new connections, which must also work after the change. */
  endpoints: z.optional(texts),
  /** The baseline for checking that the config takes effect. Undefined with `--allow no-effect`. */
  effects: z.optional(effectBaselineSchema),
  /** The keys of the probes that the node passed, and when the probes ran, in Unix milliseconds. */
  probeTargets: z.optional(
    storedObject({
      keys: texts,
      at: z.number(),
      /** An earlier operation has rebooted the node since the probes ran. */
      hasRebooted: z.optional(z.boolean()),
      /** An earlier change had already broken one of the probes. */
      hasOlderRegression: z.optional(z.boolean()),
      /** Some probes are missing, because the test pod had no room. */
      lacksRoom: z.optional(z.boolean()),
    }),
  ),
  /**
   * Set if part of the change stays in effect until a reboot, even after a revert. See pending-reboot.ts.
   * `config` is the SHA-256 of the previous config, and `boot` is the `shortBootId` at the time of the change.
   */
  keptUntilReboot: z.optional(storedObject({ reason: z.string(), config: z.string(), boot: z.optional(z.string()) })),
  /** The components that must become leader on this node before the node is verified. */
  mustLead: z.optional(z.array(z.enum(["kube-controller-manager", "kube-scheduler"]))),
});

/** A change that has begun, and isn't verified. An operation that takes over inherits `before`. */
export const openChangeSchema = storedObject({
  /**
   * The change's key in `verifiedCountByKind`. It is stored, because a partial change looks like another kind.
   * Undefined if this operation only verifies the change of an earlier one, which doesn't count as its canary.
   */
  changeKind: z.optional(z.string()),
  /** Undefined if the change has no effect to verify, as with a staged config. */
  before: z.optional(baselineSchema),
  /** When Talos rolls back an unconfirmed config in try mode, in Unix milliseconds. */
  revertsAt: z.optional(z.number()),
});

const work = growingName<WorkName>();

/** A node's phase in its current work. Only `transition` sets it. node-lifecycle.ts explains each kind. */
export const phaseSchema = z.discriminatedUnion("kind", [
  storedObject({ work, kind: z.enum(["pending", "handed-over", "done", "unchanged", "reverted"]) }),
  storedObject({ work, kind: z.enum(["changing", "failed"]), ...openChangeSchema.shape }),
  storedObject({ work, kind: z.literal("stable"), before: baselineSchema }),
  storedObject({
    work,
    kind: z.literal("reverting"),
    /** The change broke this node (`harm`), may have broken it (`inconclusive`), or broke another node. */
    cause: z.enum(["harm", "inconclusive", "other-node"]),
    failure: z.string(),
    /** The node also gets its settings from `previousNetworks` back. */
    withNetwork: z.optional(z.boolean()),
    /** The node has saved those settings. It may still fail its verification, or need a reboot. */
    hasSavedNetwork: z.optional(z.boolean()),
    ...openChangeSchema.shape,
  }),
]);

/** The latest call that takes the node down, and its time in Unix milliseconds. */
const disruptionSchema = storedObject({
  by: z.enum(["reboot", "reset", "rollback", "shutdown", "upgrade"]),
  at: z.number(),
});

/**
 * The writes of a node's current work. Each step is stored before it starts, so it may never have reached the node.
 *
 * For example, `disruption` only says that a reboot was about to be requested. The proof of the reboot is a boot time
 * other than `start.bootTime`.
 */
export const attemptSchema = storedObject({
  /** The latest step. It is no measure of progress, because a resumed run repeats the early steps. */
  step: growingName<WriteStep>(),
  /** The node before the first step. The boot time is in Unix seconds. Undefined outside a rollout, as in `restore`. */
  start: z.optional(storedObject({ bootTime: z.number(), system: z.string(), lastSave: z.optional(z.string()) })),
  /** The installer image that the node is to run. */
  image: z.optional(z.string()),
  /** A step may have changed the node's config or Talos, or taken it down. */
  hasChanged: z.boolean(),
  hasInstalled: z.boolean(),
  cordon: z.enum(["none", "set", "drain-started", "removed"]),
  /** Only a config in try mode gets confirmed. */
  config: z.enum(["none", "sent", "confirmed"]),
  etcd: z.enum(["kept", "left", "restored"]),
  disruption: z.optional(disruptionSchema),
});

/** A verified change that is still safe to revert, if this node or another node fails later. */
export const revertibleSchema = storedObject({
  /** A reduced baseline, with a `shortHash` of the config and no probe results, because every node stores one. */
  before: baselineSchema,
  /** The `bootedSystem` after the change. */
  system: z.string(),
  hasRebooted: z.boolean(),
});

/** A node's journal entry. `phase` and `attempt` describe the current work, and the other fields span all rounds. */
export const nodeSchema = storedObject({
  name: z.string(),
  phase: phaseSchema,
  /** Whether the latest run failed on this node, or left it with a change that failed on another node. */
  fault: z.enum(["none", "failed", "keeps-bad-change"]),
  /** Undefined until the first write. */
  attempt: z.optional(attemptSchema),
  /** An earlier round of a sync, or an earlier component of a Kubernetes upgrade, has changed the node. */
  changedEarlier: z.boolean(),
  /** The `shortHash` of the latest configs that the operation has sent, oldest first. */
  sentConfigs: texts,
  /** Hashes of the config fields that the node's latest change set. */
  changedFields: texts,
  /** Set once the node has passed verification. The node must then stay healthy until the operation ends. */
  verified: z.optional(
    storedObject({
      /** The node's `shortBootId` at verification. Undefined if a reboot wouldn't be unexpected. */
      boot: z.optional(z.string()),
      /** The node has rebooted unexpectedly since it was first verified. */
      hasRestarted: z.boolean(),
      /** The keys of the probes that the node's test pod passed. */
      passedPodProbes: texts,
    }),
  ),
  revertible: z.optional(revertibleSchema),
  /** The baseline from before a failed change. The node is verified against it once all nodes are reverted. */
  deferredBaseline: z.optional(baselineSchema),
});

const roundFields = {
  nodes: texts,
  /** The round only restores the values from before a failed operation. */
  isRevert: z.optional(z.boolean()),
  /** The round only applies the network settings, so that they are tried before the reboot of a later round. */
  isNetwork: z.optional(z.boolean()),
};

/** One rollout of a sync, such as the upgrade to one Talos version. */
export const roundSchema = z.discriminatedUnion("kind", [
  // `config` only applies the config.
  // `nodes` installs the desired Talos, with the config unless that has its own round.
  storedObject({ kind: z.enum(["config", "nodes"]), ...roundFields }),
  // `talos` installs an intermediate version, such as 1.12 between 1.11 and 1.13.
  storedObject({
    kind: z.enum(["kubernetes", "talos"]),
    ...roundFields,
    version: z.string().check(z.regex(/^[\w.-]+$/)),
  }),
]);

/** The approval of an operation that was started from GitHub. Runs that resume the operation reuse this approval. */
export const approvalSchema = storedObject({
  /** The source of the approval: the default branch, a reviewed merge, a review of the sync's run, or a command. */
  kind: z.enum(["branch", "merge", "review", "command"]),
  /** When the approval was given, in Unix milliseconds. `findInvalidReason` decides whether it is still valid. */
  at: z.number(),
  pullRequest: z.optional(z.int()),
  /** The ID of the push or merge that is synced. Undefined for a command. */
  push: z.optional(z.int()),
  requester: storedObject({ login: z.string(), id: z.int() }),
  approvedBy: texts,
  /** The cluster's approval settings when the approval was given, from `serializeApprovalSettings`. */
  approvalSettings: z.string(),
  /**
   * Set if the sync workflow may resume the operation: a keyed hash of the nodes with their configs, secrets and
   * images. Unlike a digest, it doesn't depend on the commit.
   */
  desiredStateHash: z.optional(z.string()),
});

/** Only `transitionStatus` in operation-status.ts changes the status. Times are Unix milliseconds. */
export const statusSchema = z.discriminatedUnion("kind", [
  // A run that dies leaves the status `running`. The next run is `recovering` until its first write to a node.
  storedObject({ kind: z.enum(["running", "recovering"]) }),
  storedObject({ kind: z.literal("paused"), reasonCode: z.string(), at: z.number() }),
  // Another run must continue, because the runner's own node is next.
  storedObject({ kind: z.literal("handed-over"), at: z.number() }),
  // A user `cancelled` the operation with `abort` or Ctrl-C. It was `interrupted` if its workflow run ended early.
  storedObject({ kind: z.enum(["succeeded", "refused", "failed", "cancelled", "interrupted"]) }),
  // A user ran `abort` after the operation's run had ended. The journal no longer blocks other commands.
  storedObject({ kind: z.literal("discarded"), by: z.string(), hadFailed: z.boolean() }),
]);

/** The operation's effects on the cluster that still matter if another operation takes over. See `inheritFrom`. */
export const carryoverSchema = storedObject({
  /** Hashes of the check failures from before the latest changes. Only other failures can be blamed on a change. */
  checkBaseline: z.discriminatedUnion("kind", [
    storedObject({ kind: z.literal("not-recorded") }),
    storedObject({ kind: z.literal("recorded"), failures: texts }),
  ]),
  /** The apps that were evicted by a drain, and aren't ready again. */
  evictedApps: z.array(evictedAppSchema),
  /** The nodes that accepted pods before their change. */
  formerPodHosts: texts,
  /** The nodes whose etcd member an earlier operation may have removed. */
  removedMembers: z.optional(texts),
  /** The reverts that didn't show whether the change was at fault, by the node that failed. `at` is in Unix milliseconds. */
  inconclusiveAttempts: z.array(storedObject({ node: z.string(), at: z.number() })),
  /** The Jobs with `when: after` still have to run. The journal is kept until they pass. */
  afterJobsDue: z.boolean(),
  /** The hook Job whose pod may still be running. */
  runningHook: z.optional(storedObject({ namespace: z.string(), name: z.string() })),
});

/** Migrates the digest of an earlier release, which also recorded the repairs that waited for the storage checks. */
function withoutRetiredParts(parts: Record<string, string>): Record<string, string> {
  const retired = /^(undrainable\/|storage-wait\/|last-reboot$)/;
  return Object.fromEntries(Object.entries(parts).filter(([name]) => !retired.test(name)));
}

export const journalSchema = storedObject({
  version: z.literal(formatVersions.journal),
  id: z.string(),
  /** The command in canonical form. `continue` parses it again. */
  command: z.string(),
  cluster: z.string(),
  /** The commit of the desired config. */
  revision: z.string(),
  requester: z.string(),
  startedAt: z.number().check(z.gte(0), z.lte(latestTime)),
  /** How long all runs had worked when the journal was stored. */
  workedMs: z.number(),
  status: statusSchema,
  /** The digest of the plan that was approved last, at the start or for `continue`. */
  digest: z.string(),
  /** The parts of the first plan's digest, see `digestPlan` and `shortHash`. */
  digestParts: z.pipe(z.record(z.string(), z.string()), z.transform(withoutRetiredParts)),
  /** etcd's Raft index at the start. A lower index later means that the journal was restored from a snapshot. */
  raftIndexAtStart: z.optional(z.number()),
  /** In execution order. */
  nodes: z.array(nodeSchema),
  /** The remaining rounds of a sync. The phases in `nodes` belong to the first of these rounds. */
  rounds: z.optional(z.array(roundSchema)),
  /** The nodes that have passed verification with a network change, in that order, until it is undone there. */
  networkChangedNodes: z.optional(texts),
  /** The nodes' network settings from before that change, from `sealNetworks`. */
  previousNetworks: z.optional(z.string()),
  /** The number of verified nodes, by `kindOfChange`. Batches of workers grow with this number. */
  verifiedCountByKind: z.record(z.string(), z.int()),
  /**
   * The `ChangedValues` of this operation and of the failed operations that it took over.
   * `since` is when the first of those operations began, in Unix milliseconds.
   */
  changedValues: storedObject({ hashes: texts, since: z.number() }),
  /** The nodes on which this operation restores the values from before a failed operation. */
  nodesToRevert: texts,
  /** The nodes whose unverified change this operation replaces. That may be the fix, so they don't wait for checks. */
  replacedNodes: texts,
  carryover: carryoverSchema,
  /** The boot time of the first verified node that rebooted unexpectedly, in Unix seconds. */
  firstUnplannedBootAt: z.optional(z.number()),
  /** Hashes of the check failures that `--allow failing-checks` accepts. See accepted-failures.ts. */
  acceptedFailures: z.optional(texts),
  /** The IDs of the storage's holds that `--allow last-copy` accepts. See accepted-holds.ts. */
  acceptedHolds: z.optional(texts),
  /** The IDs of the surprises that the operation began or resumed with. See surprises.ts. */
  acceptedSurprises: z.optional(texts),
  /** The IDs of the manual changes that the approver agreed to overwrite. */
  overriddenManualChanges: texts,
  /** Hashes of the steps at which earlier runs died. See lost-runs.ts. */
  interruptedSteps: texts,
  /** Missing for an operation from the CLI. */
  approval: z.optional(approvalSchema),
});
