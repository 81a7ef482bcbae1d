import { etcdSources } from "../../health/etcd-members.ts";
import { isOutOfSpace } from "../../health/etcd-space.ts";
import { gateEtcdHealth } from "../../health/gates/gate-etcd-health.ts";
import { UserError } from "../../shared/errors.ts";
import type { Execution } from "../execution/execution.ts";
import { waitWhile, watchFor } from "../execution/poll.ts";
import type { Detail } from "../execution/record-progress.ts";

/**
 * Disarms the NOSPACE alarm, and verifies that it stays off. If etcd is still too large, the next write raises it.
 *
 * @throws UserError `gate_refused` if etcd has another alarm, `node_failed` if the alarm returns
 */
export async function disarmAlarm(execution: Execution): Promise<void> {
  const { cluster, ports, progress, signal } = execution;
  const findAlarm = async () => (isOutOfSpace(await observeMembers(execution)) ? "NOSPACE" : undefined);

  await progress.step(undefined, "disarm", async (detail) => {
    const via = await findMember(execution);
    execution.journal.check();
    await ports.nodeControl.disarmAlarms(via, { signal });

    if (await watchFor(findAlarm, execution, cluster.operations.stabilizationSeconds)) throw stillFull();
    await awaitHealthy(execution, detail);
    detail("the NOSPACE alarm is cleared");
  });
}

/** Returns all nodes, with new readings of the control plane. `around` always reads those, so it needs no list. */
const observeMembers = async ({ observer }: Execution) => (await observer.around([])).nodes;

/**
 * Finds a node that can list the alarms. Throws if there is a CORRUPT alarm, because Talos disarms all alarms at once.
 * See Talos v1.13.9, internal/app/machined/internal/server/v1alpha1/v1alpha1_server.go.
 */
async function findMember(execution: Execution) {
  const sources = etcdSources(await observeMembers(execution)).filter(({ facts }) => facts.alarms !== undefined);
  const isCorrupt = sources.some(({ facts }) => facts.alarms?.some(({ kind }) => kind === "CORRUPT"));
  if (sources[0] !== undefined && !isCorrupt) return sources[0].node;

  const why = isCorrupt ? "etcd has also raised a CORRUPT alarm" : "no member lists the alarms";
  throw new UserError(`Cannot disarm the NOSPACE alarm: ${why}`, { code: "gate_refused", hint: "Run `etcd status`." });
}

/** Waits until etcd is healthy. An empty alarm list isn't enough, because unreachable members list no alarms. */
async function awaitHealthy(execution: Execution, detail: Detail): Promise<void> {
  const findProblem = async () => gateEtcdHealth(await observeMembers(execution))[0]?.message;
  const problem = await waitWhile(findProblem, execution, execution.cluster.operations.rebootSeconds, detail);
  if (problem !== undefined) throw new UserError(problem, { code: "node_timeout", hint: "Run `etcd status`." });
}

function stillFull(): UserError {
  return new UserError("etcd has raised the NOSPACE alarm again: its data alone fills the quota", {
    code: "node_failed",
    hint: "Raise `quota-backend-bytes` in etcd's `extraArgs`, as docs/guides/maintenance.md describes.",
  });
}
