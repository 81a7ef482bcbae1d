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
import type { NodeControl } from "../ports/node-control.ts";
import type { SnapshotStore } from "../ports/snapshot-store.ts";
import type { Write } from "../state/node-lifecycle.ts";
import type { StepName, WriteStep } from "../state/operation.ts";
import type { Baseline, NodeRecord } from "../state/operation-record.ts";
import type { PlannedTask, TaskStatus } from "../state/planned-task.ts";
import type { Timing } from "./poll.ts";
import type { Detail } from "./record-progress.ts";

export type JobText =
  | { readonly kind: "redacted"; readonly lines: readonly string[] }
  /** The secrets of this node are unknown. */
  | { readonly kind: "withheld"; readonly node: string };

export interface ExecutionPorts {
  readonly probes: ClusterProbes;
  readonly components: ComponentProbe;
  /** Makes lines from a node safe to show. Empty if that needs its config, and the node doesn't answer. */
  readonly redactLog: (node: Node, lines: readonly string[], abortable: Abortable) => Promise<readonly string[]>;
  /** Makes the log of a Job, or why it doesn't start, safe to show. */
  readonly redactJobText: (lines: readonly string[], abortable: Abortable) => Promise<JobText>;
  readonly machines: MachineProbe;
  readonly liveNodes: LiveNodes;
  readonly nodeControl: NodeControl;
  readonly kubernetesControl: KubernetesControl;
  readonly openHelmfile: () => Promise<Helmfile>;
  readonly snapshots: SnapshotStore;
}

export interface NodeTask extends PlannedTask {
  /** The target image, for the journal. */
  readonly image?: string;
  /** The config that it activates without a reboot. It has secrets. */
  readonly config?: Uint8Array;
  /** The installer image, if the node has yet to download it. */
  readonly pulls?: string;
  /** For the reboot of a revert. */
  readonly rebootMode?: RebootMode;
  /** As `Baseline.image`. */
  readonly previousImage?: Baseline["image"];
  /**
   * Tells how far the work has come, from the node and its entry in the journal.
   *
   * A task remembers nothing, so the answer is the same in a first run, after a lost connection and in a new process.
   */
  status(view: NodeView, ports: ExecutionPorts, abortable: Abortable): Promise<TaskStatus>;
  /** Does what is left of the work. @throws UserError that includes the node's state */
  run(context: NodeContext, status: Exclude<TaskStatus, "done">): Promise<void>;
}

/** A node at one moment. It doesn't follow later steps. */
export interface NodeView extends ObservedNode {
  readonly observation: ClusterObservation;
  /** If it has an `attempt` before the task runs, then the work was interrupted. */
  readonly entry: NodeRecord | undefined;
}

/** Picks one node's reading from an observation, which has to include that node. */
export function viewOf(name: string, observation: ClusterObservation, entry: NodeRecord | undefined): NodeView {
  const found = observation.nodes.find(({ node }) => node.name === name);
  if (found === undefined) throw new Error(`${name} was not observed`);
  return { ...found, observation, entry };
}

/** All that most steps need. It also works for a machine that has no config yet. */
export interface StepContext extends Timing {
  readonly node: Node;
  readonly ports: ExecutionPorts;
  readonly limits: OperationSettings;
  /** Runs a read-only step. */
  step<T>(name: StepName, run: (detail: Detail) => Promise<T>): Promise<T>;
  /** Records a step in the journal, checks the lock, then runs the step. */
  write<T>(step: WriteStep | ConfigWrite, run: (detail: Detail) => Promise<T>): Promise<T>;
  skip(name: StepName, detail: string): void;
  /** Call it before each write of a step that writes more than once. @throws UserError `lock_held` */
  holdLock(): Promise<void>;
}

/** A step that sends a config. The journal gets the config's hash, so that `isOwnConfig` knows it even if the answer is lost. */
export interface ConfigWrite extends Pick<Write, "step" | "revertsAt"> {
  readonly config: Uint8Array | undefined;
}

/** For a step that waits for the node, and compares it with how it was. */
export interface WaitContext extends StepContext {
  /** From the start of the task. */
  readonly observation: ClusterObservation;
  /** Undefined if Kubernetes is unreachable or doesn't know the node. */
  readonly kubernetesName: string | undefined;
  readonly before?: Baseline;
  /** Lists why a node that is up again can't have its pods back yet. It may start test pods. */
  whyCordoned?(facts: NodeFacts): Promise<readonly Symptom[]>;
}

/** For a task, which puts the steps in order. The members here need the whole operation. */
export interface NodeContext extends NodeView, WaitContext {
  readonly task: NodeTask;
  /** Takes an etcd snapshot once in each run, before the first control plane node. */
  snapshot(): Promise<void>;
  /** Pulls an image before the drain, unless the operation has already done so. */
  pullAhead(image: string): Promise<void>;
  /**
   * Call it after the slow preparations, and before the node is disturbed. It notes the apps that a drain will move.
   *
   * If the decision to start the node has become stale, it throws, and the rollout starts the work again when it may.
   */
  endPreparation(): Promise<void>;
  cordonAndDrain(): Promise<void>;
  /**
   * Waits until the node's gates pass on a new observation.
   * @param seconds default: the reboot timeout
   * @throws UserError `gate_refused`, `waiting`
   */
  gate(seconds?: number): Promise<void>;
  /** Waits until the node has stabilized. If the task doesn't call it, it runs after the task. */
  verify(options?: Verification): Promise<void>;
}

export interface Verification {
  /** The config that has to be active. */
  readonly config?: Uint8Array;
  /** When to give up even if the node makes progress, in milliseconds by `clock.now()`. */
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

/** Creates the error for a node that has changed since the plan, so that it needs more than was approved. */
export function unplanned({ name }: Node, what: "change" | "reboot"): UserError {
  return new UserError(`${name} now needs a ${what} that isn't in the approved plan`, {
    code: "plan_changed",
    hint: "Run `<command>` and approve the new plan.",
  });
}
