/** What an operation does to one node, and the context that this task can use. */

import type { Node, OperationSettings, RebootMode } from "../../desired/cluster/cluster.ts";
import type { TalosSystem } from "../../diff/install-record.ts";
import type { LiveNodes } from "../../diff/live-nodes.ts";
import type { MachineProbe } from "../../health/bare-machine.ts";
import type { DrainPolicy } from "../../health/intent.ts";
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
import type { StepName } from "../state/operation.ts";
import type { Baseline, NodeRecord } from "../state/operation-record.ts";
import type { PlannedTask, TaskStatus } from "../state/planned-task.ts";
import type { PodName } from "./drain-pods.ts";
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
  status(view: NodeView, ports: ExecutionPorts, abortable: Abortable): Promise<TaskStatus>;
  /** @throws UserError that includes the node's state */
  run(context: NodeContext): Promise<void>;
}

export interface NodeView extends ObservedNode {
  readonly observation: ClusterObservation;
  /** The journal entry of an interrupted operation that had started on this node. */
  readonly started: NodeRecord | undefined;
}

/** Picks one node's reading from an observation, which has to include that node. */
export function viewOf(name: string, observation: ClusterObservation, started: NodeRecord | undefined): NodeView {
  const found = observation.nodes.find(({ node }) => node.name === name);
  if (found === undefined) throw new Error(`${name} was not observed`);
  return { ...found, observation, started };
}

export interface NodeContext extends NodeView, Timing {
  readonly task: NodeTask;
  readonly ports: ExecutionPorts;
  readonly limits: OperationSettings;
  /** Id of the operation. */
  readonly operation: string;
  /** Undefined if Kubernetes is unreachable or doesn't know the node. */
  readonly kubernetesName: string | undefined;
  /** The runner's pod is never evicted. */
  readonly runnerPod: PodName | undefined;
  /** How the node was before the change. */
  readonly before?: Baseline;
  /** Notes when Talos ends a try by itself, or that the try is confirmed. The next write stores it. */
  noteTry(revertsAt: number | undefined): void;
  /** Waits until the node has stabilized. It runs once: when the work calls it, or else after the work. */
  verify(options?: Verification): Promise<void>;
  /** Runs the test pod that had no room before the drain. */
  completeBaseline?(): Promise<void>;
  /** Lists why a node that is up again can't have its pods back yet. It may start test pods. */
  whyCordoned?(facts: NodeFacts): Promise<readonly Symptom[]>;
  /** Anyone can read the reports. */
  readonly isPublished?: boolean;
  /** Checks whether `verify` was called. */
  isVerifying(): boolean;
  readonly drain?: DrainPolicy;
  /** Runs a read-only step. */
  step<T>(name: StepName, run: (detail: Detail) => Promise<T>): Promise<T>;
  /** Records a step in the journal, checks the lock, then runs the step. */
  write<T>(name: StepName, run: (detail: Detail) => Promise<T>): Promise<T>;
  /** Call it before each write of a step that writes more than once. @throws UserError `lock_held` */
  holdLock(): Promise<void>;
  skip(name: StepName, detail: string): void;
  /**
   * Waits until the node's gates pass on a new observation.
   * @param seconds default: the reboot timeout
   * @throws UserError `gate_refused`, `waiting`
   */
  gate(seconds?: number): Promise<void>;
  /**
   * Call it after the slow preparations, and before the node is disturbed.
   *
   * If the decision to start the node has become stale, it throws, and the rollout starts the work again when it may.
   */
  endPreparation(): void;
  /** Notes the apps that are ready on the node, so that the rollout waits for them after its drain. */
  noteApps(): Promise<void>;
  /** Waits until the nodes that started with this one are cordoned too, so that no evicted pod moves to one of them. */
  awaitCordons(): Promise<void>;
  /** Takes an etcd snapshot once, before the first control plane node. */
  snapshot(): Promise<void>;
}

export interface Verification {
  /** The config that has to be active. */
  readonly config?: Uint8Array;
  /** When to give up even if the node makes progress, in milliseconds by `clock.now()`. */
  readonly endsAt?: number;
}

/** What also works for a node that has no config yet. */
export type BasicNodeContext = Omit<
  NodeContext,
  | "reading"
  | "started"
  | "task"
  | "operation"
  | "runnerPod"
  | "gate"
  | "noteTry"
  | "verify"
  | "isVerifying"
  | "snapshot"
  | "endPreparation"
  | "awaitCordons"
  | "noteApps"
>;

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
export function rebootedSince({ reading, started }: NodeView): boolean {
  if (reading.kind !== "read" || started?.bootTime === undefined) return false;
  return hasRebooted(started.bootTime, reading.facts.bootTime);
}

/** Formats the version, schematic and boot entry for the journal: `v1.13.8 3765…`. */
export function bootedSystem({ version, schematicId, entry }: TalosSystem): string {
  return [version, schematicId, entry].filter((part) => part !== undefined).join(" ");
}

/** Reads what `bootedSystem` has written. */
export function parseBootedSystem(text = ""): TalosSystem {
  const [version = "", ...rest] = text.split(" ");
  const isEntry = (part: string) => part.endsWith(".efi");
  return { version, schematicId: rest.find((part) => !isEntry(part)), entry: rest.find(isEntry) };
}

/** Creates the error for a node that has changed since the plan, so that it needs more than was approved. */
export function unplanned({ name }: Node, what: "change" | "reboot"): UserError {
  return new UserError(`${name} now needs a ${what} that isn't in the approved plan`, {
    code: "plan_changed",
    hint: "Run `<command>` and approve the new plan.",
  });
}
