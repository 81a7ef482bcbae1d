/** Predicts how many jobs an operation needs. */

import type { Abortable } from "../../../health/probes.ts";
import type { Durations, TaskKind } from "../../state/durations.ts";
import { reserveSeconds } from "../time-limit.ts";
import type { ExecutablePlan } from "./executable-plan.ts";
import type { OperationSpec, PreparePorts } from "./operation-spec.ts";
import { longestWork, readDurations } from "./plan-batches.ts";

/** For work that no operation has measured on this cluster yet. */
const usualSeconds: Required<Durations> = { config: 45, reboot: 240, upgrade: 240, kubernetes: 60 };

/** Adds the number of jobs to a plan that is expected to need more than one. */
export async function withJobs(
  plan: ExecutablePlan,
  spec: OperationSpec,
  ports: PreparePorts,
  abortable: Abortable,
): Promise<ExecutablePlan> {
  const { jobSeconds } = ports;
  const { prepared } = plan;
  const work = prepared.batches?.list.map((batch) => batch.work) ?? listWork(plan, spec);
  if (jobSeconds === undefined || work.length < 2) return plan;

  const seconds = { ...usualSeconds, ...(await readDurations(prepared, ports, abortable)) };
  let jobs = 1;
  let usedSeconds = 0;
  for (const kind of work) {
    const isFull = usedSeconds > 0 && usedSeconds + reserveSeconds(spec.cluster, kind !== "config") > jobSeconds;
    if (isFull) jobs += 1;
    usedSeconds = (isFull ? 0 : usedSeconds) + seconds[kind];
  }
  return jobs === 1 ? plan : { ...plan, prepared: { ...prepared, jobs } };
}

/** Lists the work that is left, for nodes that go one by one. */
function listWork({ passes = [] }: ExecutablePlan, { previous }: OperationSpec): readonly TaskKind[] {
  const done = new Set(previous?.nodes.filter(({ state }) => state === "done").map(({ name }) => name));

  return passes.flatMap(({ tasks, isKubernetes }, index) => {
    // A journal's states belong to its first round.
    const left = tasks.filter(({ intent, unchanged }) => !unchanged && (index > 0 || !done.has(intent.node.name)));
    return left.map((task) => (isKubernetes ? "kubernetes" : longestWork([{ task }])));
  });
}
