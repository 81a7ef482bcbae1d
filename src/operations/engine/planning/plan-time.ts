/** Predicts how long an operation takes, and how many jobs it needs. */

import type { Abortable } from "../../../health/probes.ts";
import { UserError } from "../../../shared/errors.ts";
import { type Durations, type ExpectedWork, estimateTime, secondsOf } from "../../state/durations.ts";
import { isDone } from "../../state/operation-record.ts";
import { reserveSeconds } from "../time-limit.ts";
import type { ExecutablePlan } from "./executable-plan.ts";
import type { OperationPlan, OperationSpec, PreparePorts } from "./operation-spec.ts";
import { longestWork } from "./plan-batches.ts";

/** Adds the estimated time to a plan, and the number of jobs if it is expected to need more than one. */
export async function withTime(
  plan: ExecutablePlan,
  spec: OperationSpec,
  ports: PreparePorts,
  abortable: Abortable,
): Promise<ExecutablePlan> {
  const { prepared, isTimed } = plan;
  const batches = prepared.batches?.list ?? listWork(plan, spec);
  if (batches.length === 0) return plan;

  const expected = { batches, durations: await readDurations(prepared, ports, abortable) };
  const runCount = countJobs(expected, spec, ports);
  if (!isTimed) return { ...plan, prepared: { ...prepared, runCount } };
  return { ...plan, expected, prepared: { ...prepared, runCount, estimate: estimateTime(expected) } };
}

/** Lists the work that is left, for nodes that go one by one. */
function listWork({ passes = [] }: ExecutablePlan, { previous }: OperationSpec): ExpectedWork["batches"] {
  const done = new Set(previous?.nodes.filter(isDone).map(({ name }) => name));

  return passes.flatMap(({ tasks, isKubernetes }, index) => {
    // A journal's states belong to its first round.
    const left = tasks.filter(({ intent, unchanged }) => !unchanged && (index > 0 || !done.has(intent.node.name)));
    return left.map((task) => ({
      nodes: [task.intent.node.name],
      role: task.intent.node.role,
      work: isKubernetes ? "kubernetes" : longestWork([task]),
    }));
  });
}

/** Reads what earlier operations have measured. A plan doesn't fail for the lack of that. */
async function readDurations(
  { observation }: OperationPlan,
  { access }: PreparePorts,
  abortable: Abortable,
): Promise<Durations> {
  if (observation.kubernetes.kind !== "read") return {};
  try {
    return await access.lock.readDurations(abortable);
  } catch (error) {
    if (error instanceof UserError) return {};
    throw error;
  }
}

/** Counts the jobs. Undefined if one is enough. */
function countJobs({ batches, durations }: ExpectedWork, { cluster }: OperationSpec, { jobSeconds }: PreparePorts) {
  if (jobSeconds === undefined) return undefined;

  let jobs = 1;
  let usedSeconds = 0;
  for (const batch of batches) {
    const isFull = usedSeconds > 0 && usedSeconds + reserveSeconds(cluster, batch.work !== "config") > jobSeconds;
    if (isFull) jobs += 1;
    usedSeconds = (isFull ? 0 : usedSeconds) + secondsOf(batch, durations);
  }
  return jobs === 1 ? undefined : jobs;
}
