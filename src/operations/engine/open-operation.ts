import { type ProgressRecorder, recordProgress } from "../execution/record-progress.ts";
import type { OperationProgress } from "../state/operation.ts";
import type { OperationRecord } from "../state/operation-record.ts";
import { listShownAtStart } from "./current-findings.ts";
import type { ExecutablePlan } from "./planning/executable-plan.ts";
import type { OperateOptions, OperatePorts, OperationSpec } from "./planning/operation-spec.ts";
import { createProgressRedactor } from "./redact-cluster-text.ts";
import { newJournal, resumeJournal } from "./start-journal.ts";

interface OperationInputs {
  readonly id: string;
  readonly spec: OperationSpec;
  readonly plan: ExecutablePlan;
  readonly ports: OperatePorts;
  readonly options: OperateOptions;
  /** Unix milliseconds. A resumed operation keeps its original start. */
  readonly startedAt: number;
  /** The journal of the operation that is resumed. */
  readonly previous?: OperationRecord;
  /** This run had to wait for another operation to release the lock. */
  readonly hasQueued?: boolean;
}

export interface OperationContext extends OperationInputs {
  /** The journal that this run starts with. It isn't stored unless the operation starts. */
  readonly record: OperationRecord;
  readonly progress: ProgressRecorder;
}

/** Creates the operation's context and initial journal. Progress updates are redacted and sent to `onOperation`. */
export function openOperation(context: OperationInputs): OperationContext {
  const { plan, ports, previous } = context;
  const { redactor, configs, nodes, stages } = plan.prepared;
  // From now on, the nodes' errors and logs can quote the desired configs.
  for (const { desired } of configs) if (desired?.config) redactor.learn(desired.config);

  const initial: OperationProgress = {
    ...headerOf(context),
    hasNeighbors: plan.prepared.hasNeighbors,
    state: "running",
    resumed: previous && { at: ports.clock.now(), workedMs: previous.workedMs },
    stages: stages?.map(({ name }) => name),
    steps: [],
    nodes: nodes.map(({ node: { name, role }, unchanged }) => ({
      name,
      role,
      state: "waiting",
      expectsNoWork: unchanged || undefined,
      steps: [],
    })),
    findings: listShownAtStart(plan.prepared),
  };
  const redact = createProgressRedactor(plan.prepared);
  const onChange = (progress: OperationProgress) => ports.onOperation(redact(progress));
  const options = { clock: ports.clock, onChange, expected: plan.expected };
  const record = previous ? resumeJournal(previous, plan) : newJournal(headerOf(context), plan);
  return { ...context, record, progress: recordProgress(initial, record, options) };
}

function headerOf({ id, spec, startedAt, previous }: OperationInputs) {
  const { commandText: command, cluster, files } = spec;
  const requester = previous?.requester ?? spec.requester;
  return { id, command, cluster: cluster.name, revision: files.revision, requester, startedAt };
}
