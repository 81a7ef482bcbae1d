/** What an operation does to one node, and the context that this task can use. */

import type { Node, OperationSettings, RebootMode } from "../../desired/cluster/cluster.ts";
import type { LiveNodes } from "../../diff/live-nodes.ts";
import type { MachineProbe } from "../../health/bare-machine.ts";
import { hasRebooted } from "../../health/node-state.ts";
import type { Symptom } from "../../health/node-symptoms.ts";
import type { ClusterObservation, NodeFacts, NodeReading, ObservedNode } from "../../health/observation.ts";
import type { ClusterProbes } from "../../health/observe-cluster.ts";
import type { Abortable, ComponentProbe } from "../../health/probes.ts";
import { UserError } from "../../shared/errors.ts";
import type { Helmfile } from "../ports/helmfile.ts";
import type { KubernetesControl } from "../ports/kubernetes-control.ts";
import type { StepControl } from "../ports/node-control.ts";
import type { SnapshotStore } from "../ports/snapshot-store.ts";
import type { Write } from "../state/node-lifecycle.ts";
import type { StepName, WriteStep } from "../state/operation.ts";
import type { Baseline, NodeRecord } from "../state/operation-record.ts";
import type { PlannedTask, TaskStatus } from "../state/planned-task.ts";
import type { Timing } from "./poll.ts";
import type { Detail } from "./record-progress.ts";
import type { SealedPower } from "./seal-power.ts";
import type { StorageGuard } from "./storage-guard.ts";
import type { SaveInstallResult } from "./track-install-results.ts";

export type JobText =
  | { readonly kind: "redacted"; readonly lines: readonly string[] }
  /** The text can't be redacted, because this node's secrets are unknown. */
  | { readonly kind: "withheld"; readonly node: string };

export interface ExecutionPorts {
  readonly probes: ClusterProbes;
  readonly components: ComponentProbe;
  /** Redacts log lines from a node. Returns no lines if redaction requires the config of an unreachable node. */
  readonly redactLog: (node: Node, lines: readonly string[], abortable: Abortable) => Promise<readonly string[]>;
  /** Redacts a Job's log, or the explanation of why the Job hasn't started. */
  readonly redactJobText: (lines: readonly string[], abortable: Abortable) => Promise<JobText>;
  readonly machines: MachineProbe;
  readonly liveNodes: LiveNodes;
  readonly nodeControl: StepControl;
  readonly power: SealedPower;
  readonly saveInstallResult: SaveInstallResult;
  readonly kubernetesControl: KubernetesControl;
  readonly openHelmfile: () => Promise<Helmfile>;
  readonly snapshots: SnapshotStore;
}

export interface NodeTask extends PlannedTask {
  /** The target image, for the journal. */
  readonly image?: string;
  /** The config that the task applies without a reboot, including secrets. */
  readonly config?: Uint8Array;
  /** The installer image that the node still has to download. */
  readonly pulls?: string;
  /** The reboot mode to use for a rollback. */
  readonly rebootMode?: RebootMode;
  /** The image to roll back to. See `Baseline.image`. */
  readonly previousImage?: Baseline["image"];
  /**
   * Determines the task's progress from the live node and its journal entry.
   *
   * Tasks are stateless, so the result is the same in a first run, after a lost connection and in a resumed run.
   */
  status(view: NodeView, ports: ExecutionPorts, abortable: Abortable): Promise<TaskStatus>;
  /** Performs the remaining work. @throws UserError that includes the node's state */
  run(context: NodeContext, status: Exclude<TaskStatus, "done">): Promise<void>;
}

/** A snapshot of a node and its journal entry. Later steps don't update the snapshot. */
export interface NodeView extends ObservedNode {
  readonly observation: ClusterObservation;
  /** An entry that already has an `attempt` when the task starts means that earlier work was interrupted. */
  readonly entry: NodeRecord | undefined;
}

/** Picks one node's reading from an observation, which has to include that node. */
export function viewOf(name: string, observation: ClusterObservation, entry: NodeRecord | undefined): NodeView {
  const found = observation.nodes.find(({ node }) => node.name === name);
  if (found === undefined) throw new Error(`${name} was not observed`);
  return { ...found, observation, entry };
}

/** The context for most steps. It is also available for a machine that has no config yet. */
export interface StepContext extends Timing {
  readonly node: Node;
  readonly ports: ExecutionPorts;
  readonly limits: OperationSettings;
  /** Runs a read-only step. */
  step<T>(name: StepName, run: (detail: Detail) => Promise<T>): Promise<T>;
  /** Records a step in the journal, checks the lock, then runs the step. */
  write<T>(step: WriteStep | ConfigWrite, run: (detail: Detail) => Promise<T>): Promise<T>;
  skip(name: StepName, detail: string): void;
  /**
   * Confirms or reacquires the lock. Call this before each write of a step that writes more than once.
   * @throws UserError `lock_held`
   */
  holdLock(): Promise<void>;
}

/**
 * A step that sends a config. The journal stores the config's hash, so that `isOwnConfig` recognizes the config even if
 * the node's response is lost.
 */
export interface ConfigWrite extends Pick<Write, "step" | "revertsAt"> {
  readonly config: Uint8Array | undefined;
}

/** The context for a step that waits for the node and compares it with its state before the change. */
export interface WaitContext extends StepContext {
  /** The cluster's state when the task started. */
  readonly observation: ClusterObservation;
  /** Undefined if Kubernetes is unreachable or doesn't know the node. */
  readonly kubernetesName: string | undefined;
  readonly before?: Baseline;
  /** Lists the reasons why a rebooted node can't be uncordoned yet. May start test pods. */
  whyCordoned?(facts: NodeFacts): Promise<readonly Symptom[]>;
}

/** The context for a whole task. It adds the steps that need access to the rest of the operation. */
export interface NodeContext extends NodeView, WaitContext {
  readonly task: NodeTask;
  /** Takes an etcd snapshot once in each run, before the first control plane node. */
  snapshot(): Promise<void>;
  /** Pulls an image before the drain, unless the operation has already done so. */
  pullAhead(image: string): Promise<void>;
  /**
   * Confirms that the node may still be changed, and records the apps that a drain will move.
   *
   * Call this after slow preparations, such as a pull, and before the node is disrupted. If the decision to start has
   * become stale, this throws, and the rollout restarts the task later.
   */
  endPreparation(): Promise<void>;
  readonly storage: StorageGuard;
  cordonAndDrain(): Promise<void>;
  /**
   * Waits until the node's gates pass on a new observation.
   * @param seconds default: the reboot timeout
   * @throws UserError `gate_refused`, `waiting`
   */
  gate(seconds?: number): Promise<void>;
  /** Waits until the node has stabilized. If the task doesn't call this, the engine calls it after the task. */
  verify(options?: Verification): Promise<void>;
}

export interface Verification {
  /** The config that has to be active. */
  readonly config?: Uint8Array;
  /** A deadline that applies even if the node is making progress, in Unix milliseconds. */
  readonly endsAt?: number;
}

/**
 * Returns the facts of a node that has to be readable.
 *
 * @throws UserError if the node is unreachable or has no config
 */
export function factsOf(node: Node, reading: NodeReading): NodeFacts {
  if (reading.kind === "read") return reading.facts;
  if (reading.kind === "maintenance") {
    throw new UserError(`Cannot change ${node.name}: it is in maintenance mode`, { code: "operation_refused" });
  }

  const { kind, message, hint } = reading.problem;
  const code = kind === "credential" ? "credential_invalid" : "unreachable";
  throw new UserError(`Cannot change ${node.name}: ${message}`, { code, hint });
}

/** Checks whether the node has rebooted since the journal recorded its boot time. */
export function rebootedSince({ reading, entry }: NodeView): boolean {
  const start = entry?.attempt?.start;
  return reading.kind === "read" && start !== undefined && hasRebooted(start.bootTime, reading.facts.bootTime);
}

/** Creates the error for a node that now needs more work than the approved plan allows. */
export function unplanned({ name }: Node, what: "change" | "reboot" | "network change without try mode"): UserError {
  return new UserError(`${name} now needs a ${what} that isn't in the approved plan`, {
    code: "plan_changed",
    hint: "Run `<command>` and approve the new plan.",
  });
}
