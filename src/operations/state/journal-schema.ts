/** The journal as it is stored in the cluster. It has all that `continue` needs. */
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

/** A node before its change. */
export const baselineSchema = storedObject({
  /** SHA-256 of the config to go back to. Undefined if the change can't be reverted. */
  config: z.optional(z.string()),
  /** The previous image, if the config changes in nothing else. With it, any run can build the config to go back to. */
  image: z.optional(storedObject({ field: growingName<ImageField>(), reference: z.string() })),
  /** The Talos version, schematic and boot entry, from `bootedSystem`. */
  system: z.string(),
  kubernetesName: z.optional(z.string()),
  memberId: z.optional(z.string()),
  /** The extensions that a custom image has to keep. */
  extensions: z.optional(texts),
  /** What was wrong already, such as `service/etcd`. */
  symptoms: texts,
  /** The checks had let the change start. Only then can it be to blame for them. */
  passedChecks: z.boolean(),
  /** Its own API server has answered this runner, and has to do so again. */
  servedApi: z.optional(z.boolean()),
  /** The endpoints at which the node has accepted a new connection, and has to do so again. */
  endpoints: z.optional(texts),
  /** Undefined if the command allows the change to have no effect. */
  effects: z.optional(effectBaselineSchema),
  /** The keys of the probes that it has passed, and when, in Unix milliseconds. */
  probeTargets: z.optional(
    storedObject({
      keys: texts,
      at: z.number(),
      /** An earlier operation has rebooted the node since. */
      hasRebooted: z.optional(z.boolean()),
      /** The node had lost one of them to an earlier change already. */
      hasOlderRegression: z.optional(z.boolean()),
      /** Some probes are missing, because the test pod had no room. */
      lacksRoom: z.optional(z.boolean()),
    }),
  ),
  /** Why a part of the change stays in effect during this boot, even if the node gets back the config with this SHA-256. */
  keptUntilReboot: z.optional(storedObject({ reason: z.string(), config: z.string(), boot: z.optional(z.string()) })),
  /** These components of the node have to lead before it is verified. */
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
  /** When Talos ends an unconfirmed try, Unix milliseconds. */
  revertsAt: z.optional(z.number()),
});

const work = growingName<WorkName>();

/** How far a node has come with one work. Only `transition` in node-lifecycle.ts sets it, and has the meaning of each kind. */
export const phaseSchema = z.discriminatedUnion("kind", [
  storedObject({ work, kind: z.enum(["pending", "handed-over", "done", "unchanged", "reverted"]) }),
  storedObject({ work, kind: z.enum(["changing", "failed"]), ...openChangeSchema.shape }),
  storedObject({ work, kind: z.literal("stable"), before: baselineSchema }),
  storedObject({
    work,
    kind: z.literal("reverting"),
    /** The change has harmed this node, may have done so, or has harmed another node. */
    cause: z.enum(["harm", "inconclusive", "other-node"]),
    failure: z.string(),
    ...openChangeSchema.shape,
  }),
]);

/** The latest call that takes the node down, and its time in Unix milliseconds. */
const disruptionSchema = storedObject({
  by: z.enum(["reboot", "reset", "rollback", "shutdown", "upgrade"]),
  at: z.number(),
});

/**
 * What the current work has sent to a node. Each step is stored before it starts, so it may never have arrived.
 *
 * For example, `disruption` says that a reboot was due. Only a boot time other than `start.bootTime` shows that it has happened.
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

/** A verified change that is still safe to take off, if the node fails later or the change harms another node. */
export const revertibleSchema = storedObject({
  /** Every node has one, so it has a `shortHash` of the config, and no results of probes. */
  before: baselineSchema,
  /** The `bootedSystem` after the change. */
  system: z.string(),
  hasRebooted: z.boolean(),
});

/** A node's entry. `phase` and `attempt` are about its current work, and the other fields outlast that work. */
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
  /** Hashes of the config fields that its latest change has set. */
  changedFields: texts,
  /** The node has stayed healthy after a change. It has to stay so until the operation ends. */
  verified: z.optional(
    storedObject({
      /** Its `shortBootId` at that time. Undefined if another boot would be no surprise. */
      boot: z.optional(z.string()),
      /** It has rebooted by itself since it was first verified. */
      hasRestarted: z.boolean(),
      /** The keys of the probes that its test pod has passed. */
      passedPodProbes: texts,
    }),
  ),
  revertible: z.optional(revertibleSchema),
  /** How the node was before a failed change. It is verified against this when that change has come off all nodes. */
  deferredBaseline: z.optional(baselineSchema),
});

/** `isRevert`: the round only gives its nodes back the values from before a failed operation. */
const roundFields = { nodes: texts, isRevert: z.optional(z.boolean()) };

/** One rollout of a sync, such as the upgrade to one Talos version. */
export const roundSchema = z.discriminatedUnion("kind", [
  // `config` only applies the config. `nodes` installs the desired Talos, with the config unless that has its own round.
  storedObject({ kind: z.enum(["config", "nodes"]), ...roundFields }),
  // `talos` installs a version on the way, such as 1.12 between 1.11 and 1.13.
  storedObject({
    kind: z.enum(["kubernetes", "talos"]),
    ...roundFields,
    version: z.string().check(z.regex(/^[\w.-]+$/)),
  }),
]);

/** Who stands behind an operation from GitHub. The runs that resume it have no approval of their own. */
export const approvalSchema = storedObject({
  /** What gave it: the default branch, a reviewed merge, a review of the sync's own run, or a command. */
  kind: z.enum(["branch", "merge", "review", "command"]),
  /** When it was given, in Unix milliseconds. `findInvalidReason` says when it ends. */
  at: z.number(),
  pullRequest: z.optional(z.int()),
  /** The id of the push or merge that it syncs. A command has none. */
  push: z.optional(z.int()),
  requester: storedObject({ login: z.string(), id: z.int() }),
  approvedBy: texts,
  /** The cluster's settings for approvals at that time. */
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
  /** The reverts that didn't show whether the change was at fault. `at` is in Unix milliseconds. */
  inconclusiveAttempts: z.array(storedObject({ node: z.string(), at: z.number() })),
  /** The Jobs with `when: after` still have to run. The journal is kept until they pass. */
  afterJobsDue: z.boolean(),
  /** The hook Job whose pod may still be running. */
  runningHook: z.optional(storedObject({ namespace: z.string(), name: z.string() })),
});

export const journalSchema = storedObject({
  version: z.literal(formatVersions.journal),
  id: z.string(),
  /** In canonical form. `continue` parses it again. */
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
  digestParts: z.record(z.string(), z.string()),
  /** The position in etcd's log at the start. A lower one later means that the journal came back with a snapshot. */
  raftIndexAtStart: z.optional(z.number()),
  /** In execution order. */
  nodes: z.array(nodeSchema),
  /** What is left of a sync. The phases in `nodes` belong to the first round. */
  rounds: z.optional(z.array(roundSchema)),
  /** How many nodes have been verified, by a hash of their kind of change. More workers go at once as it grows. */
  verifiedCountByKind: z.record(z.string(), z.int()),
  /** The `ChangedValues` of this operation and the failed ones before it, and when the first began, in Unix milliseconds. */
  changedValues: storedObject({ hashes: texts, since: z.number() }),
  /** The nodes on which this operation restores the values from before a failed operation. */
  nodesToRevert: texts,
  /** The nodes on which this operation replaces an unverified change. That may be the fix, so nothing has to recover first. */
  replacedNodes: texts,
  carryover: carryoverSchema,
  /** The boot time of the first verified node that rebooted unexpectedly, in Unix seconds. */
  firstUnplannedBootAt: z.optional(z.number()),
  /** The IDs of the manual changes that the approver agreed to overwrite. */
  overriddenManualChanges: texts,
  /** Hashes of the steps at which earlier runs died. See lost-runs.ts. */
  interruptedSteps: texts,
  /** Missing for an operation from the CLI. */
  approval: z.optional(approvalSchema),
});
