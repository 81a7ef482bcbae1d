/** Runs the user's checks for a plan, and decides whether a failing one blocks it. */
import type { Cluster } from "../../../cluster/cluster.ts";
import { unlessEtcdIsDown } from "../../../health/etcd-outage.ts";
import { asWarning, type GateFinding } from "../../../health/gate.ts";
import { runChecks, skippedChecks } from "../../../health/gates/run-checks.ts";
import type { Abortable, KubernetesProbe } from "../../../health/probes.ts";
import { requireConsent } from "../../../health/require-consent.ts";
import { isSameHash } from "../../state/operation-record.ts";
import { changedNodes } from "../planning/compare-digests.ts";
import type { ExecutablePlan } from "../planning/executable-plan.ts";
import { isDrained } from "../rollout/look-again.ts";
import type { LockReading } from "./gate-lock.ts";

/**
 * Names the nodes on which the plan replaces the change of a failed operation. They don't wait for the checks.
 *
 * A reboot can make things worse, so it counts only on the node whose change the checks have failed after.
 * If the operation was interrupted instead, only configs without a reboot count, on the nodes that it left unverified.
 */
export function findUndone({ intent, prepared }: ExecutablePlan, lock: LockReading): readonly string[] {
  const record = "record" in lock ? lock.record : undefined;
  if (intent.repairs === undefined || record === undefined || prepared.taskKinds?.includes("kubernetes")) return [];

  const changed = changedNodes(record.nodes);
  const isCause = (name: string) => record.nodes.some((node) => node.name === name && node.before?.passedChecks);
  const hasNewConfig = (name: string) =>
    !isSameHash(record.digestParts[`desired/${name}`], prepared.digest.parts[`desired/${name}`]);

  const isSuspect = (name: string, disrupts: boolean) =>
    record.state === "failed" ? !disrupts || isCause(name) : !disrupts && isCause(name);

  return intent.nodes
    .filter(({ node: { name }, disrupts }) => changed.has(name) && hasNewConfig(name) && isSuspect(name, disrupts))
    .map(({ node }) => node.name);
}

/** Reports the checks that fail now. They are only warnings if the operation may be what fixes them. */
export async function gateChecks(
  plan: ExecutablePlan,
  lock: LockReading,
  { checks }: Cluster,
  probe: KubernetesProbe,
  abortable: Abortable,
): Promise<readonly GateFinding[]> {
  const { intent, prepared, undone = [] } = plan;
  const { observation } = prepared;
  const changing = prepared.nodes.flatMap(({ node, unchanged }) => (unchanged ? [] : [node.name]));
  const appliesConfigs = intent.repairs !== undefined && changing.length > 0;
  if (!plan.needsChecks && !appliesConfigs) return [];

  const run = (limited: Abortable) => runChecks(checks, probe, limited);
  const failed = (await unlessEtcdIsDown(Promise.resolve(observation), run, abortable)) ?? skippedChecks(checks);

  const onlyUndoes = appliesConfigs && changing.every((name) => undone.includes(name));
  const uncordons = intent.nodes.some(({ node }) => isDrained(node, observation));
  if (intent.repairs?.length || onlyUndoes || uncordons) return failed.map(asWarning);
  if (!appliesConfigs) return failed;
  if (plan.needsChecks || repeatsFailure(plan, lock)) {
    return failed.map((finding) => requireConsent("failing-checks", finding, intent.consents));
  }

  const hint = "The operation stops after its first node, unless that fixes the check.";
  return failed.map((finding) => asWarning(requireConsent("failing-checks", { ...finding, hint }, intent.consents)));
}

/** Checks whether these configs have had their first node already. Each new attempt would reach one more. */
function repeatsFailure({ prepared }: ExecutablePlan, lock: LockReading): boolean {
  const record = "record" in lock ? lock.record : undefined;
  if (record === undefined || changedNodes(record.nodes).size === 0) return false;

  const parts = prepared.nodes.map(({ node }) => `desired/${node.name}`);
  return parts.every((part) => isSameHash(record.digestParts[part], prepared.digest.parts[part]));
}
