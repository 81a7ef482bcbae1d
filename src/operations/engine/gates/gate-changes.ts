/**
 * Reports the changes that a command's author may not expect: those that have failed before, those that overwrite a
 * manual change, and those that neither the command states nor its pull request makes.
 */

import type { Node } from "../../../desired/cluster/cluster.ts";
import { type ComparedField, compareFields, isChange, isOfSystem, isSchematic } from "../../../diff/compare-fields.ts";
import { sha256 } from "../../../diff/digest-plan.ts";
import { type KeyedHash, openKeyedHash } from "../../../diff/keyed-hash.ts";
import type { GateFinding } from "../../../health/gate.ts";
import { findDeliveries } from "../../rules/interrupted-change.ts";
import {
  type Conflict,
  findConflicts,
  hasApplied,
  recordFor,
  withDeliveries,
  withUnrecorded,
} from "../../rules/last-applied.ts";
import { findTrial } from "../../rules/trials.ts";
import type { LastApplied } from "../../state/merge-schema.ts";
import { nameChanges } from "../../state/name-changes.ts";
import {
  type Attribution,
  compareWithPullRequest,
  type PlanContext,
  setsKubernetesVersion,
} from "../planning/compare-with-pull-request.ts";
import { type ExecutablePlan, type PlanInputs, replaceFindings } from "../planning/executable-plan.ts";
import type { OperationPlan, OperationSpec, PreparePorts } from "../planning/operation-spec.ts";
import { readKey } from "../read-key.ts";
import { gateFailedChanges } from "./gate-failed-changes.ts";

/** One field that the plan changes on one node, and what is known about its origin. */
interface Change {
  readonly node: Node;
  readonly field: ComparedField;
  /** How the live value conflicts with `LastApplied`, the record of the values that we last set. */
  readonly conflict: Conflict | undefined;
  /** We have applied the desired value before. */
  readonly wasApplied: boolean;
  /** The live value is from a command on an open pull request. */
  readonly isTrial: boolean;
  readonly pullRequest: Attribution | undefined;
}

/**
 * Adds the findings `change_failed_before`, `changed_by_hand` and `unexpected_change`, and the manual changes for the
 * journal.
 *
 * @throws UserError if the lock could be read, but the `LastApplied` record couldn't
 */
export async function withChangeGates(
  draft: ExecutablePlan,
  spec: OperationSpec,
  inputs: PlanInputs,
  ports: PreparePorts,
): Promise<ExecutablePlan> {
  const { configs, observation, findings } = draft.prepared;
  const deliveries = findDeliveries(spec.previous ?? inputs.found, configs, observation);
  const planned = { ...draft, prepared: { ...draft.prepared, deliveries } };

  const context = { spec, configs, ports, signal: inputs.revision.context.signal };
  const recorded = await readRecord(planned, inputs, context);
  const changes = recorded ? await listChanges(planned, recorded, context) : [];
  const manualChanges = changes.flatMap(({ conflict }) => (conflict?.cause === "by_hand" ? conflict : []));
  const plan = { ...planned, prepared: { ...planned.prepared, manualChanges } };

  const isAccepted = ({ conflict }: Change) => spec.previous?.overriddenManualChanges.includes(conflict?.id ?? "");
  const { manual = [], other = [] } = Object.groupBy(changes, (one) => (isManual(one, spec) ? "manual" : "other"));
  const unaccepted = manual.filter((change) => !isAccepted(change));
  const unexpected = asksFirst(spec) ? [...listUnexpected(other), ...(await listUnstated(plan, context))] : [];
  return replaceFindings(plan, [
    ...(recorded ? gateFailedChanges(plan, recorded.record.failures, recorded.hash) : []),
    ...describeManual(unaccepted, plan.prepared, spec),
    ...describeUnexpected(unexpected, plan.prepared),
    ...findings,
  ]);
}

const unkeyedHash: KeyedHash = (...fields) => sha256(JSON.stringify(fields));

/** A reviewer reads every change, and a user of the CLI has chosen the files. */
function asksFirst({ cluster, readPullRequest }: OperationSpec): boolean {
  return readPullRequest !== undefined && cluster.approvals.change === "none";
}

/** The cluster's `LastApplied` record, and the function that its values were hashed with. */
interface Recorded {
  readonly record: LastApplied;
  readonly hash: KeyedHash;
}

/** Returns undefined if the plan sets no values, or has nothing to compare them with. */
async function readRecord(
  { intent, prepared, nodes }: ExecutablePlan,
  { lock }: PlanInputs,
  { spec, configs, ports, signal }: PlanContext,
): Promise<Recorded | undefined> {
  if (!intent.traits.setsParts || prepared.nodes.every(({ unchanged }) => unchanged)) return undefined;

  const stored = lock.kind === "unreadable" ? undefined : (await ports.access.lock.readMerges({ signal })).applied;
  // A resumed operation can detect a manual revert without a record, from its journal and `withUnrecorded`.
  if (!stored && !spec.previous && !spec.readPullRequest) return undefined;
  // A version from the command can only be compared with the failures.
  if (configs.length === 0 && !stored?.failures.length) return undefined;

  // Without the cluster's key, no record matches. These hashes are never shown, so any key can compare with Git.
  const hash = openKeyedHash(configs) ?? (await readKey(nodes, ports.access.liveNodes, { signal })) ?? unkeyedHash;
  return { record: recordFor(stored, hash), hash };
}

async function listChanges(
  { intent, prepared }: ExecutablePlan,
  { record: stored, hash }: Recorded,
  context: PlanContext,
): Promise<readonly Change[]> {
  const { spec, configs } = context;
  const { setsParts = [] } = intent.traits;
  const changing = new Set(prepared.nodes.flatMap(({ node, unchanged }) => (unchanged ? [] : node.name)));
  const changingConfigs = configs.filter(({ name }) => changing.has(name));
  if (changingConfigs.length === 0) return [];

  const fields = compareFields(changingConfigs, hash).map(({ node, fields }) => ({
    node,
    fields: fields.filter((field) => isChange(field) && setsParts.includes(field.part)),
  }));
  const record = spec.previous ? withUnrecorded(stored, fields) : stored;
  const applied = withDeliveries(record, fields, prepared.deliveries);
  const attribute = await compareWithPullRequest(fields, hash, context);

  return fields.flatMap(({ node, fields }) =>
    fields.map((field) => ({
      node,
      field,
      conflict: findConflicts(applied, [{ node, fields: [field] }], prepared.deliveries)[0],
      wasApplied: hasApplied(applied, node.address, field),
      isTrial: findTrial(applied.trials, node.address, field) !== undefined,
      pullRequest: attribute(node.address, field),
    })),
  );
}

/**
 * Checks whether a change overwrites a manual change.
 *
 * Only automatic sync updates the record when a user commits a node's value. In other clusters, and before a node has
 * a record, a value is no manual change if the pull request's base has it. Neither is a version that the plan replaces
 * with a new one, because versions also move by `--version` and by other tools.
 */
function isManual({ field, conflict, wasApplied, pullRequest }: Change, { cluster }: OperationSpec): boolean {
  const isByHand = conflict?.cause === "by_hand";
  if (isByHand && (wasApplied || cluster.onMerge === "sync")) return true;

  const isInDoubt = isByHand || conflict?.cause === "no_record";
  const isVersion = field.part !== "config" && !combinesEdits(field);
  if (!isInDoubt || isVersion) return false;
  return pullRequest ? !pullRequest.isAtBase : isByHand;
}

/**
 * Checks whether a new value can also contain someone else's edit, as a list, a text or a schematic can.
 * The installer image doesn't count, because `upgrade` leaves the old one in the node's config.
 */
function combinesEdits(field: ComparedField): boolean {
  return field.part === "talos" ? isSchematic(field) : field.isCompound === true;
}

function listUnexpected(changes: readonly Change[]): readonly NamedChange[] {
  const upgraded = new Set(changes.flatMap(({ node, field }) => (isOfSystem(field) ? node.name : [])));
  return changes
    .filter(({ node, field, isTrial, pullRequest }) => {
      // The installer image in a config does nothing without an upgrade.
      if (field.part === "talos" && !upgraded.has(node.name)) return false;
      const hasOtherEdits = combinesEdits(field) && !pullRequest?.isAtBase && !isTrial;
      return !pullRequest?.isOwn || hasOtherEdits;
    })
    .map(nameChange);
}

/** Lists the change of an `upgrade-k8s` whose version is from Git, but not from its pull request. It has no diff. */
async function listUnstated({ intent, prepared }: ExecutablePlan, context: PlanContext) {
  const { command } = prepared;
  const version = command.name === "upgrade-k8s" && !command.version ? intent.kubernetesVersion : undefined;
  const changing = prepared.nodes.filter(({ unchanged }) => !unchanged);
  if (!version || changing.length === 0 || (await setsKubernetesVersion(version, context))) return [];
  return changing.map(({ node }) => ({ node: node.name, field: "the version of Kubernetes" }));
}

type NamedChange = Pick<Conflict, "node" | "field">;

const nameChange = ({ node, field }: Change): NamedChange => ({ node: node.name, field: field.name });

function describeManual(changes: readonly Change[], plan: OperationPlan, spec: OperationSpec): readonly GateFinding[] {
  if (changes.length === 0) return [];

  // Without a record, the value can also be one that an earlier merge hasn't replaced yet.
  const verb = changes.every(({ conflict }) => conflict?.cause === "by_hand") ? "overwrites" : "may overwrite";
  const message = `This ${verb} a manual change to ${nameChanges(changes.map(nameChange), plan)}`;
  const finding = { code: "changed_by_hand", message, evidence: [] } as const;
  const keep = "To keep that change, commit it first.";
  // Keys that were rotated with talosctl can't be overwritten, so that isn't offered.
  const lacksKeys = plan.findings.some(({ code }) => code === "key_in_use");
  if (spec.isReviewed || lacksKeys) return [{ ...finding, severity: "warning", hint: keep }];

  const overwrite = spec.previous
    ? "For a new plan that overwrites it, run `<command>`."
    : "To overwrite it, run `<command>`.";
  return [{ ...finding, severity: "error", hint: `${keep} ${overwrite}` }];
}

function describeUnexpected(changes: readonly NamedChange[], plan: OperationPlan): readonly GateFinding[] {
  if (changes.length === 0) return [];

  const message = `This changes ${nameChanges(changes, plan)}`;
  const hint = "The command doesn't state that change, and it can't be traced to the command's own pull request.";
  return [{ code: "unexpected_change", severity: "warning", message, evidence: [], hint }];
}
