import type { Risk } from "../../chatops/command.ts";
import { findCommandOfLine } from "../../chatops/command-table.ts";
import type { Node } from "../../desired/cluster/cluster.ts";
import type { Safe } from "../../diff/redaction/redact-data.ts";
import type { SafePlan, SafeText } from "../../diff/redaction/redacted.ts";
import { createNameRedactor } from "../../health/create-name-redactor.ts";
import type { GateFinding } from "../../health/gate.ts";
import { offeredConsent } from "../../health/require-consent.ts";
import { listProtected } from "../../health/storage/system-reading.ts";
import type { OperationPlan, PreparedNode } from "../../operations/engine/planning/operation-spec.ts";
import type { TimeEstimate } from "../../operations/state/estimate-time.ts";
import type { ObjectChange } from "../../operations/state/object-change.ts";
import { isFinished, type OperationRecord } from "../../operations/state/operation-record.ts";
import type { PlannedBatches } from "../../operations/state/planned-batches.ts";
import type { PlannedJob } from "../../operations/state/planned-job.ts";
import type { PlannedStage } from "../../operations/state/planned-stage.ts";
import { plural, shortList } from "../../shared/plain-text.ts";
import {
  completeHint,
  completeHints,
  type HintSubject,
  inComment,
  type Reader,
  withConsents,
  withPlanId,
} from "../complete-hint.ts";
import { collectNotes } from "../plan/collect-notes.ts";
import { type AlertLine, isAlert } from "../render-alerts.ts";
import { describeConsequences } from "./describe-consequences.ts";

/** The redacted plan that the approver sees. */
export interface OperationPlanView {
  /** In canonical form, without the prefix: `upgrade talos-m02`. */
  readonly command: SafeText;
  /** The command that runs this plan, with the plan's ID if it has to be confirmed. */
  readonly offer: SafeText;
  readonly requester: SafeText;
  readonly risk: Risk;
  /** In execution order. */
  readonly nodes: readonly Safe<PlannedNode>[];
  readonly stages?: readonly Safe<PlannedStage>[];
  readonly objects?: readonly Safe<ObjectChange>[];
  readonly kubernetesJobs?: readonly Safe<PlannedJob>[];
  readonly testPod?: Safe<UnredactedPlan["testPod"]>;
  readonly batches?: Safe<PlannedBatches>;
  readonly estimate?: TimeEstimate;
  /** The expected number of workflow jobs, if the operation needs more than one. */
  readonly runCount?: number;
  readonly findings: readonly Safe<GateFinding>[];
  /** For `continue`: the operation, and how far it got. */
  readonly resumes?: SafeText;
  /** For `continue`: whose approval still counts, or why it needs a new one. */
  readonly approvalNote?: SafeText;
  /** The canaries, and what happens if a node fails. */
  readonly safeguard?: SafeText;
  /** What a destructive operation deletes or takes down. */
  readonly consequences: readonly SafeText[];
  readonly plan: SafePlan;
  readonly next: NextStep;
  /** See `HintSubject.hasNeighbors`. */
  readonly hasNeighbors?: boolean;
}

export type PlannedNode = Pick<Node, "name" | "role"> & Omit<PreparedNode, "node">;

/** What happens after the plan was shown. */
export type NextStep =
  | {
      readonly kind: "approval";
      readonly environment: SafeText;
      /** Gaps in the environment's protection rules. */
      readonly warnings: readonly string[];
    }
  /** A second person approves by comment. */
  | { readonly kind: "comment-approval" }
  /** The plan follows a merge. `state` and `text` are Markdown from `describeNotice`. */
  | { readonly kind: "notice"; readonly state: string; readonly text: string }
  /** No approval is required. */
  | { readonly kind: "starts" }
  /** Nobody reviews the plan, and it has a surprise, so it only runs with its ID. */
  | { readonly kind: "surprise" }
  | { readonly kind: "dry-run" }
  | { readonly kind: "refused" }
  /** The plan changed after it was approved. */
  | { readonly kind: "changed" }
  | { readonly kind: "nothing-to-do" };

/** The plan without its configs, which contain secrets, and without the digest, which `safe` has too. */
type UnredactedPlan = Omit<OperationPlan, "configs" | "digest">;

export interface CommandDetails {
  /** In canonical form. */
  readonly commandText: string;
  readonly requester: string;
  readonly risk: Risk;
  readonly next: NextStep;
  readonly approvalNote?: string;
  /** Where the commands in hints will be typed (default: in a comment). */
  readonly reader?: Reader;
}

/** Checks whether a finding's hint offers the command that confirms exactly this plan. */
const offersConfirmation = ({ code, severity }: GateFinding) =>
  severity === "error" && (code === "plan_outdated" || code === "changed_by_hand");

/** Redacts a plan's findings, and completes their hints. The hints that accept a finding all offer the same command. */
export function completeFindings(
  plan: Pick<OperationPlan, "findings" | "id" | "redactor" | "resumes">,
  subject: HintSubject & { readonly command: string },
  reader: Reader,
): readonly Safe<GateFinding>[] {
  const { findings, redactor, resumes } = plan;
  // Hints in a terminal rarely need a plan ID, because the CLI shows the plan again, unless `--yes` is set.
  const includesPlanId = reader.kind === "comment" || findings.some(offersConfirmation);
  const consenting = withConsents(subject.command, findings);

  const commandFor = (finding: GateFinding) => {
    if (resumes && finding.code === "plan_outdated") return withPlanId("continue", plan);
    // Another flag changes the plan and its ID, but the command still needs the plan's consents.
    if (!finding.consent && !offersConfirmation(finding)) return offeredConsent(finding) ? consenting : subject.command;

    // The ID of a resumed plan only fits `continue`.
    const accepting = withConsents(consenting, [{ ...finding, severity: "error" }]);
    return withPlanId(accepting, includesPlanId && !resumes ? plan : undefined);
  };
  return redactor.data(findings).map((one) => completeHints(one, { ...subject, command: commandFor(one) }, reader));
}

/** Redacts an operation's plan into the view that comments, the terminal and JSON show. */
export function buildPlanView(
  plan: UnredactedPlan,
  { commandText, requester, risk, next, approvalNote, reader = inComment }: CommandDetails,
): OperationPlanView {
  const { redactor, safe, nodes, stages, objects, consequences, command, observation, hasNeighbors } = plan;
  const planned = nodes.map(({ node: { name, role }, summary, disruptive, unchanged }) => {
    return { name, role, summary, disruptive, unchanged };
  });
  const subject = { command: redactor.text(commandText), cluster: safe.cluster, hasNeighbors };
  const consequenceLines =
    consequences ?? stages?.flatMap((stage) => stage.consequences) ?? describeConsequences(command, observation);
  const toRun = next.kind === "surprise" && plan.resumes ? "continue" : commandText.replace(/ --dry-run\b/, "");

  return {
    command: subject.command,
    offer: redactor.text(withPlanId(toRun, plan)),
    hasNeighbors,
    requester: redactor.text(requester),
    risk,
    nodes: redactor.data(planned),
    stages: redactor.data(stages),
    objects: redactor.data(objects),
    kubernetesJobs: redactor.data(plan.kubernetesJobs),
    testPod: redactor.data(plan.testPod),
    batches: redactor.data(plan.batches),
    estimate: plan.estimate,
    runCount: plan.runCount,
    resumes: plan.resumes && redactor.text(describeResumed(plan.resumes)),
    approvalNote: redactor.data(approvalNote && completeHint(approvalNote, subject, reader)),
    safeguard: redactor.data(describeSafeguard(plan, planned)),
    findings: completeFindings(plan, subject, reader),
    consequences:
      consequenceLines.length === 0 ? [] : redactor.data(createNameRedactor(observation, redactor)(consequenceLines)),
    plan: completeHints(safe, subject, reader),
    next,
  };
}

function describeResumed({ id, requester, nodes }: OperationRecord): string {
  const stops = nodes.flatMap((node) =>
    node.attempt && !isFinished(node) ? [`${node.name} stopped at the step ${node.attempt.step}.`] : [],
  );
  return [`This resumes operation ${id}, which ${requester} requested.`, ...stops].join(" ");
}

function describeSafeguard(plan: UnredactedPlan, nodes: readonly PlannedNode[]) {
  const { canaries = [], verification, pullsFirst } = plan;
  const isVerified = canaries.length > 0 && verification !== undefined;
  const pulls = pullsFirst && "Images are pulled on all nodes first.";
  const verb = plan.command.allow?.includes("no-effect") ? "applied to" : "tested on";
  const test = isVerified && `The change is ${verb} ${nameSome(canaries)} first.`;

  // The order of pulls and canaries doesn't matter for a single node.
  const isSingleNode = nodes.filter(({ unchanged }) => !unchanged).length === 1;
  const order = isSingleNode ? [] : [pulls, test];
  const revert = isVerified && describeRevert(verification, isSingleNode ? "the node" : "a node");
  return [...order, revert, describeStorage(plan), describeSilences(plan)].filter(Boolean).join(" ") || undefined;
}

function describeStorage({ storage = [], nodes }: UnredactedPlan): string | undefined {
  const names = listProtected(storage);
  if (names.length === 0 || !nodes.some(({ disruptive }) => disruptive)) return undefined;
  return `No node goes down with the last healthy copy of data in ${names.join(", ")}.`;
}

function describeSilences({ silences }: UnredactedPlan): string | undefined {
  const alerts = silences?.map((labels) =>
    Object.entries(labels)
      .map(([name, value]) => (name === "alertname" ? value : `${name}=${value}`))
      .join(" with "),
  );
  return alerts && `While nodes are down, these alerts are silenced: ${alerts.join(", ")}.`;
}

function describeRevert(verification: NonNullable<UnredactedPlan["verification"]>, subject: string) {
  const outcome = describeOutcome(verification);
  const { stabilizationSeconds, controlPlaneSeconds } = verification;
  if (stabilizationSeconds === 0) return `If ${subject} isn't healthy afterwards, ${outcome}.`;

  const longer = controlPlaneSeconds === undefined ? "" : ` (${controlPlaneSeconds} s for a control plane node)`;
  return `If ${subject} doesn't stay healthy for at least ${stabilizationSeconds} s${longer}, ${outcome}.`;
}

function describeOutcome({ autoRevert, hasUntriedNetworkChange }: NonNullable<UnredactedPlan["verification"]>): string {
  if (hasUntriedNetworkChange) return "the operation stops. A node that loses its network can't be rolled back";
  return autoRevert ? "it is rolled back and the operation stops" : "the operation stops without a rollback";
}

/** Lists the first few nodes. There can be many canaries, because each kind of change has its own. */
function nameSome(nodes: readonly Node[]): string {
  const names = nodes.map(({ name }) => name);
  return names.length > 2 ? shortList(names, 2) : names.join(" and ");
}

/** Says what is affected: `3 nodes, one at a time; 2 go down`. Undefined if no node changes. */
export function describeScope({ command, nodes, stages, batches }: OperationPlanView): string | undefined {
  if (stages && hasWork({ nodes, stages })) {
    return `the whole cluster, in ${plural(stages.filter((stage) => !stage.unchanged).length, "stage")}`;
  }

  const changing = nodes.filter((node) => !node.unchanged);
  if (changing.length === 0) return undefined;
  if (findCommandOfLine(command)?.isRecovery) return plural(changing.length, "node");

  const down = changing.filter((node) => node.disruptive).length;
  if (changing.length === 1) return `1 node, which ${down === 0 ? "stays up" : "goes down"}`;
  const workers = changing.filter(({ role }) => role === "worker").length;
  const maxParallel = batches?.list.some((batch) => batch.nodes.length > 1)
    ? Math.min(batches.maxUnavailable, workers)
    : 1;
  const pace = maxParallel === 1 ? "one at a time" : `up to ${maxParallel} workers at a time`;
  if (down === changing.length && maxParallel === 1) return `${down} nodes, which go down ${pace}`;
  return `${changing.length} nodes, ${pace}; ${down || "none"} ${down === 1 ? "goes" : "go"} down`;
}

/** Lists what a plan shows first. `write` escapes a node's name for the output format. */
export function listAlerts(operation: OperationPlanView, write: (name: SafeText) => string): readonly AlertLine[] {
  const notes = collectNotes(operation.plan).map(({ note, nodes }) => ({ ...note, evidence: nodes }));
  return [...operation.findings, ...notes]
    .filter(isAlert)
    .map(({ code, message, evidence }) => ({ code, message, where: shortList(evidence.map(write), 6) }));
}

/** Lists the writes that nearly every plan has, for its footer. `write` escapes a name for the output format. */
export function listRoutineWrites(
  { testPod }: OperationPlanView,
  write: (name: SafeText) => string,
): readonly string[] {
  return testPod ? [`test pods in ${write(testPod.namespace)}`] : [];
}

/** Chooses the heading above the consequences, by the command's risk. */
export function consequencesTitle({ risk }: OperationPlanView): string {
  return risk === "destroy" ? "This cannot be undone:" : "Consequences:";
}

type Actions = readonly { readonly unchanged: boolean }[];

/**
 * Checks whether executing the plan would do anything. Even if no node changes, there is work for:
 * - an operation without nodes or stages, such as a snapshot
 * - a resumed operation, which still has its final steps
 * - an operation that takes over the remaining Jobs of an unfinished operation
 * - a sync that accepts a faulty change, which must be recorded in the cluster
 */
export function hasWork(plan: {
  readonly nodes: Actions;
  readonly stages?: Actions;
  readonly resumes?: unknown;
  readonly kubernetesJobs?: readonly unknown[];
  readonly findings?: readonly { readonly code: string }[];
}): boolean {
  const actions = plan.stages ?? plan.nodes;
  const acceptsBadChange = plan.findings?.some(({ code }) => code === "node_keeps_bad_change") === true;
  const hasOtherWork = plan.resumes !== undefined || Boolean(plan.kubernetesJobs?.length) || acceptsBadChange;
  return hasOtherWork || actions.length === 0 || actions.some((action) => !action.unchanged);
}
