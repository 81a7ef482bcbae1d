/** The input, ports and result of an operation. */

import type { OperationCommand } from "../../../chatops/command.ts";
import type { Cluster, Node, NotificationTarget } from "../../../desired/cluster/cluster.ts";
import type { RepositoryFiles } from "../../../desired/cluster/repository-files.ts";
import type { SecretStore } from "../../../desired/secrets/secret-store.ts";
import type { NodeConfigs } from "../../../diff/digest-plan.ts";
import type { LiveNodes } from "../../../diff/live-nodes.ts";
import type { PlanDigest } from "../../../diff/plan.ts";
import type { Redactor } from "../../../diff/redaction/create-redactor.ts";
import type { Safe } from "../../../diff/redaction/redact-data.ts";
import type { SafePlan } from "../../../diff/redaction/redacted.ts";
import type { MachineProbe } from "../../../health/bare-machine.ts";
import type { GateFinding } from "../../../health/gate.ts";
import type { ClusterObservation } from "../../../health/observation.ts";
import type { ComponentProbe, ImageRegistry, KubernetesProbe, NodeProbe, ObjectProbe } from "../../../health/probes.ts";
import type { Storage } from "../../../health/storage/system-reading.ts";
import type { PlanPorts, PlanResult } from "../../../plan/plan-request.ts";
import type { Detail } from "../../execution/record-progress.ts";
import type { SaveInstallResult } from "../../execution/track-install-results.ts";
import type { Clock } from "../../ports/clock.ts";
import type { ClusterLock, LockHolder } from "../../ports/cluster-lock.ts";
import type { Helmfile, HelmVersions } from "../../ports/helmfile.ts";
import type { KubeconfigFile } from "../../ports/kubeconfig-file.ts";
import type { KubernetesControl } from "../../ports/kubernetes-control.ts";
import type { Kustomize } from "../../ports/kustomize.ts";
import type { NodeControl } from "../../ports/node-control.ts";
import type { KeptSnapshot, SnapshotChecks, SnapshotSource, SnapshotStore } from "../../ports/snapshot-store.ts";
import type { Deliveries } from "../../rules/interrupted-change.ts";
import type { Conflict } from "../../rules/last-applied.ts";
import type { TaskKind, TimeEstimate } from "../../state/estimate-time.ts";
import type { ObjectChange } from "../../state/object-change.ts";
import type { OperationProgress, Reason, SuggestedChange } from "../../state/operation.ts";
import type { JournalApproval, OperationRecord } from "../../state/operation-record.ts";
import type { PlannedBatches } from "../../state/planned-batches.ts";
import type { PlannedJob } from "../../state/planned-job.ts";
import type { PlannedStage } from "../../state/planned-stage.ts";

export type { SuggestedChange } from "../../state/operation.ts";

/** A request to run a command on a cluster, at one revision of the repository. */
export interface OperationSpec<Command extends OperationCommand = OperationCommand> {
  readonly cluster: Cluster;
  /** The desired state, at its pinned revision. */
  readonly files: RepositoryFiles;
  /** The default branch, if `files` is another revision. `bootstrap` only executes code from the default branch. */
  readonly defaultBranch?: RepositoryFiles;
  /** Earlier revisions of `defaultBranch`, newest first. They show whether a pull request is a Git revert. */
  readonly listEarlier?: () => AsyncIterable<RepositoryFiles>;
  /** The last commit of the pull request on which the command was given, if that pull request is merged. */
  readonly mergedCommit?: string;
  /** The base branch of the pull request, if it isn't the default branch. */
  readonly otherBase?: string;
  readonly command: Command;
  /** `formatCommand(command)`; part of the digest. */
  readonly commandText: string;
  readonly requester: string;
  /** A manual change is only overwritten once a user has confirmed this plan. Otherwise, it is an error. */
  readonly isReviewed?: boolean;
  /** Set to plan a command on GitHub. Returns undefined if the command has no pull request. */
  readonly readPullRequest?: () => Promise<PullRequestSources | undefined>;
  /** The warnings that only the caller can know, such as those about GitHub's branches. */
  readonly findings?: readonly GateFinding[];
  /** The digest parts of the approved plan, when it is planned again for execution. */
  readonly approvedParts?: ApprovedPlan["parts"];
  /** A recent diff of the same nodes, to reuse for a forecast. Its digest can't serve as an approval. */
  readonly diff?: PlanResult;
  /** The journal of the operation that is resumed. */
  readonly previous?: OperationRecord;
}

/** A cluster's settings and files at one commit. */
export type Source = Pick<OperationSpec, "cluster" | "files">;

/** What a pull request changes: everything that differs between `base` and `head`. */
export interface PullRequestSources {
  readonly base: Source;
  /** Undefined for an open pull request, whose head is the plan's own commit. */
  readonly head?: Source;
}

/** Read-only access to the cluster and to external services. */
export interface ReadAccess {
  readonly liveNodes: LiveNodes;
  readonly stores: readonly SecretStore[];
  /** The secrets in the environment of this process, to hide them in the log of a Job. */
  readonly credentials?: readonly string[];
  readonly nodes: NodeProbe & ComponentProbe;
  readonly machines: MachineProbe;
  readonly kubernetes: KubernetesProbe & ObjectProbe;
  readonly lock: Pick<ClusterLock, "read" | "readMerges">;
  readonly registry: ImageRegistry;
  readonly helmVersions: HelmVersions;
  readonly kustomize: Kustomize;
  readonly storedSnapshots: SnapshotSource & SnapshotChecks;
  close(): void;
}

export interface WriteAccess {
  readonly nodes: NodeControl;
  readonly kubernetes: KubernetesControl;
  readonly openHelmfile: () => Promise<Helmfile>;
  readonly lock: ClusterLock;
  readonly snapshots: SnapshotStore;
  readonly saveInstallResult: SaveInstallResult;
}

export interface PreparePorts extends Omit<PlanPorts, "openAccess" | "mayBeRendered" | "allowNodes"> {
  readonly access: ReadAccess;
  readonly runner?: RunnerPlace;
  /** Lets a sync's plan show the next maintenance window, and a restore's plan warn about an old snapshot. */
  readonly clock?: Pick<Clock, "now">;
  /** Where `bootstrap` saves the kubeconfig. A workflow run saves none. */
  readonly kubeconfigFile?: KubeconfigFile;
  /** The operation was started automatically, by a push, a merge or the schedule. */
  readonly isUnattended?: boolean;
  /** The reports are public, so they must not include pod logs. */
  readonly isPublished?: boolean;
  /** The time limit of the run that executes the operation. */
  readonly timeLimitSeconds?: number;
}

/** What the approver is asked to approve. */
export interface OperationPlan {
  /** The ID from `identifyPlan`. Only set in a plan that is shown. */
  readonly id?: string;
  /** The journal of the operation to resume, in a plan for `continue`. */
  readonly resumes?: OperationRecord;
  /** See `OperationProgress.hasNeighbors`. */
  readonly hasNeighbors?: boolean;
  readonly command: OperationCommand;
  /** The redacted plan. It only contains diffs if the operation uses the desired config. */
  readonly safe: SafePlan;
  readonly digest: PlanDigest;
  /** The configs behind the diffs. They contain secrets. */
  readonly configs: readonly NodeConfigs[];
  readonly observation: ClusterObservation;
  /** Undefined for an operation without a rollout, such as `restore`. */
  readonly storage?: Storage;
  /** In execution order, including nodes with nothing to do. */
  readonly nodes: readonly PreparedNode[];
  /** If the operation has to wait for a finding: the nodes that change before that wait. */
  readonly undelayedNodes?: readonly string[];
  /** For `sync`: one entry for each node in each round. */
  readonly taskKinds?: readonly TaskKind[];
  /** Set if several workers change, and the settings have `maxUnavailable` or `topologyKey`. */
  readonly batches?: PlannedBatches;
  readonly estimate?: TimeEstimate;
  /** The expected number of workflow runs, if more than one. */
  readonly runCount?: number;
  /** The stages of `bootstrap`, which are shown instead of nodes. */
  readonly stages?: readonly PlannedStage[];
  /** The objects of the bootstrap manifests that differ from the cluster. */
  readonly objects?: readonly ObjectChange[];
  readonly kubernetesJobs?: readonly PlannedJob[];
  /** The first node of each role that gets a change that can be reverted. */
  readonly canaries?: readonly Node[];
  /** The operation pulls images on its nodes before it changes the first node. */
  readonly pullsFirst?: boolean;
  /** The settings that decide how a node is verified and reverted. */
  readonly verification?: Pick<Cluster["operations"], "autoRevert" | "stabilizationSeconds"> & {
    /** How long a control plane node has to stay healthy, if that is longer than for the plan's other nodes. */
    readonly controlPlaneSeconds?: number;
    readonly hasUntriedNetworkChange?: boolean;
  };
  /** The test pod's settings, if the operation may start test pods. */
  readonly testPod?: { readonly namespace: string; readonly image: string };
  /** The alerts that are silenced while its nodes are down. */
  readonly silences?: NotificationTarget["silence"];
  /** What is lost, if the command and the observation don't show it. */
  readonly consequences?: readonly string[];
  /** Which nodes have received the change of an unfinished operation. */
  readonly deliveries?: Deliveries;
  /** The changes to values that we may not have applied. A resumed operation doesn't ask about them again. */
  readonly manualChanges?: readonly Conflict[];
  /** Any error blocks the operation. */
  readonly findings: readonly GateFinding[];
  readonly redactor: Redactor;
}

export interface PreparedNode {
  readonly node: Node;
  /** `v1.13.8 → v1.13.9, reboots`, or why the node is skipped. */
  readonly summary: string;
  readonly disruptive: boolean;
  readonly unchanged: boolean;
}

/** Where this process runs. */
export interface RunnerPlace {
  /** The process runs in the cluster, or that can't be ruled out. */
  readonly inCluster: boolean;
  /** Name or address of the node. */
  readonly node?: string;
  /** The runner's own pod, which is never evicted. */
  readonly pod?: { readonly namespace: string; readonly name: string };
}

export interface OperatePorts extends PreparePorts {
  readonly write: WriteAccess;
  readonly holder: LockHolder;
  readonly runner: RunnerPlace;
  readonly clock: Clock;
  /** Called with the whole state after every change; must not throw. */
  readonly onOperation: (progress: Safe<OperationProgress>) => void;
  /** Called after the last reason to refuse, and before the first change. It must not throw. */
  readonly onStart?: (start: OperationStart) => Promise<void>;
  /** Called once for each operation that this one has to wait for. */
  readonly onQueued?: (holder: LockHolder, deadline: number) => void | Promise<void>;
  /** Shows why planning is being retried, before the operation has any progress. */
  readonly onRetry?: Detail;
  /** Called after waiting for the lock, which can take hours. Throw to stop an operation that is no longer wanted. */
  readonly onDequeued?: () => Promise<void>;
  /** Called with the time of the last `abort`, once a new operation has the lock. Throw to stop the operation. */
  readonly onEarlierAbort?: (abortedAt: number) => void | Promise<void>;
  /** Called with the journal of an unfinished operation that this one replaces. It must not throw. */
  readonly onReplace?: (record: OperationRecord) => Promise<void>;
  /** Extends the reason for a pause with how the operation will resume. `record` is the paused journal. */
  readonly explainPause?: (reason: Reason, record: OperationRecord) => Reason;
  /** Called before a sync changes each node. Return a reason to pause the operation. */
  readonly reasonToPause?: () => Promise<Reason | undefined>;
  /** Returns the approval to store in the journal. If undefined, a resumed operation keeps its previous approval. */
  readonly approvalFor?: (plan: OperationPlan) => JournalApproval | undefined;
  /** Starts another run that resumes the operation, if that is possible. */
  readonly handOver?: (operationId: string) => Promise<void>;
  /** The deadline of this process, if any. The operation pauses before the deadline. */
  readonly timeLimit?: TimeLimit;
}

export interface OperationStart {
  readonly plan: OperationPlan;
  readonly isResumed: boolean;
  /** The reason code of the pause, if a paused operation is resumed. */
  readonly pausedFor?: string;
  /** Whether the operation holds the lock. If not, the Kubernetes API may be down. */
  readonly hasLock: boolean;
}

export interface TimeLimit {
  /** Unix milliseconds. */
  readonly endsAt: number;
  /** Called after the lock is released. */
  startNextRun(operationId: string): Promise<void>;
}

export interface OperateOptions {
  /** Stops immediately: a second Ctrl-C, or the end of the grace period. */
  readonly signal: AbortSignal;
  /** Stops after the current nodes. */
  readonly stop: AbortSignal;
}

/** The operation is refused with `plan_changed` if the new plan has a different digest. */
export interface ApprovedPlan {
  readonly digest: string;
  /** The digest's parts. They name the accepted failures and holds, and show what has changed. */
  readonly parts?: Readonly<Record<string, string>>;
  /** The IDs of the plan's surprises, if nobody has reviewed it. Any other surprise refuses the operation. */
  readonly surprises?: readonly string[];
}

export interface OperationResult {
  /** The latest observation, unredacted. Undefined if no rollout has observed the cluster since planning. */
  readonly lastObservation?: ClusterObservation;
  readonly progress: Safe<OperationProgress>;
  /** The plan as it was when the operation started, or the new one after `plan_changed`. */
  readonly prepared: OperationPlan;
  readonly snapshot?: KeptSnapshot;
  readonly suggestedChange?: Safe<SuggestedChange>;
}
