/** Records the changes that an operation applies without activating them, so that later reports can list them. */

import pMap from "p-map";
import type { InactiveChange } from "../../diff/inactive-schema.ts";
import { findStillInactive, isStillHeld, trackInactive } from "../../health/effects/inactive-changes.ts";
import { ignoreUserError } from "../../shared/errors.ts";
import { bugOf, type Execution, type ExecutionResult } from "../execution/execution.ts";
import { retryKubernetes } from "../execution/poll.ts";
import type { WriteStep } from "../state/operation.ts";
import type { OperationContext } from "./open-operation.ts";

/**
 * Runs `work`, and updates the record before it, in case the run is interrupted, and after it. Only rejects if `work`
 * does. An operation without such a change doesn't read the record, unless it updates the manifests.
 */
export async function recordInactive(
  context: OperationContext,
  execution: Execution,
  work: () => Promise<ExecutionResult>,
): Promise<ExecutionResult> {
  const { findings, observation } = context.plan.prepared;
  const hasInactive = findings.some(({ code }) => code === "change_not_active");

  let bug: unknown;
  if (hasInactive && observation.kubernetes.kind === "read") {
    await update(context, execution, (stored) => withPlanned(stored, () => true, context, execution)).catch((error) => {
      bug = bugOf(error, execution.signal);
    });
  }

  const result = await work();
  const updatedManifests =
    result.state === "succeeded" && execution.nodes.some(({ name }) => lastIndex(name, ["manifests"], execution) >= 0);
  if (!hasInactive && !updatedManifests) return result;

  const save = () => update(context, execution, (stored) => settle(stored, updatedManifests, context, execution));
  await retryKubernetes(save, execution).catch((error) => {
    execution.progress.note("Failed to record which changes are active, so later reports may be wrong about them");
    bug ??= bugOf(error, execution.signal);
  });
  return { ...result, bug: result.bug ?? bug };
}

async function update(
  { ports }: OperationContext,
  { signal }: Execution,
  change: (stored: readonly InactiveChange[]) => Promise<readonly InactiveChange[]>,
): Promise<void> {
  const { inactive: stored = [] } = await ports.write.lock.readMerges({ signal });
  const inactive = await change(stored);
  if (JSON.stringify(inactive) !== JSON.stringify(stored)) await ports.write.lock.saveMerges({ inactive }, { signal });
}

const keyOf = ({ address, field, volume }: InactiveChange) => JSON.stringify([address, field, volume]);

/** Adds the plan's changes on some nodes. An earlier record stays while it holds, since it has the active value. */
async function withPlanned(
  stored: readonly InactiveChange[],
  includesNode: (name: string) => boolean,
  { plan, ports }: OperationContext,
  { signal }: Execution,
): Promise<readonly InactiveChange[]> {
  const records = new Map(stored.map((change) => [keyOf(change), change]));

  const addChangesOf = async ({ name, desired, live }: (typeof plan.prepared.configs)[number]) => {
    if (desired?.config === undefined || live === undefined || !includesNode(name)) return;

    const { node, config } = desired;
    const changes = await trackInactive(node, { desired: config, live }, ports.access, { signal }).catch(
      ignoreUserError,
    );
    for (const change of changes ?? []) {
      const earlier = records.get(keyOf(change));
      const keepsEarlier = earlier !== undefined && (await isStillHeld(earlier, node, ports.access, { signal }));
      if (!keepsEarlier) records.set(keyOf(change), change);
    }
  };
  await pMap(plan.prepared.configs, addChangesOf, { concurrency: 8 });
  return [...records.values()];
}

/**
 * Returns the records that hold after the work.
 *
 * A sync can apply a config after its Talos or Kubernetes upgrade, and the upgrade then hasn't activated that config.
 */
async function settle(
  stored: readonly InactiveChange[],
  updatedManifests: boolean,
  context: OperationContext,
  execution: Execution,
): Promise<readonly InactiveChange[]> {
  const { nodes, signal } = execution;
  const appliedAfter = (name: string, steps: readonly WriteStep[]) =>
    lastIndex(name, ["apply"], execution) > lastIndex(name, steps, execution);

  const all = await withPlanned(stored, (name) => appliedAfter(name, ["reboot", "upgrade"]), context, execution);
  const byNode = await findStillInactive(all, nodes, context.ports.access, { signal, countsStaged: true });
  return [...byNode].flatMap(([name, changes]) => {
    const hasCurrentObjects = updatedManifests && !appliedAfter(name, ["static-pods", "kubelet", "manifests"]);
    return changes.filter(({ waitsFor }) => !(waitsFor === "manifests" && hasCurrentObjects));
  });
}

/** Returns the position of this run's last write of one of the steps on a node, or -1. */
function lastIndex(name: string, steps: readonly WriteStep[], { journal }: Execution): number {
  return journal.writesOn(name).findLastIndex(({ step }) => steps.includes(step));
}
