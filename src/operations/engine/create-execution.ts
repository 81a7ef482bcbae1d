import { type KeyedHash, openKeyedHash } from "../../diff/keyed-hash.ts";
import { isApiDown } from "../../health/api-outage.ts";
import { observeCluster } from "../../health/observe-cluster.ts";
import type { Execution, NextWork } from "../execution/execution.ts";
import { openJournal } from "../execution/journal.ts";
import { Observer } from "../execution/observer.ts";
import { sealPower } from "../execution/seal-power.ts";
import { createStorageReader } from "../execution/storage-reader.ts";
import type { HeldLock } from "../ports/cluster-lock.ts";
import { ownedBy } from "../rules/rollout-scope.ts";
import { timeoutReason } from "../rules/wait-or-pause.ts";
import type { Reason } from "../state/operation.ts";
import type { OperationContext } from "./open-operation.ts";
import { repairsApi } from "./planning/plan-repair.ts";
import { readKey } from "./read-key.ts";
import { withRedactedDenials, withRedactedErrors } from "./redact-cluster-text.ts";
import { createJobRedactor } from "./redact-job-text.ts";
import { createLogRedactor, withNodeOutput, withRedactedWarnings } from "./redact-logs.ts";
import { reasonToPauseForTimeLimit } from "./time-limit.ts";

/** Opens the journal, and collects what the steps of the operation share. */
export function createExecution(context: OperationContext, held: HeldLock | undefined): Execution {
  const { plan, ports, progress, id } = context;
  const { write, access, runner, holder, clock } = ports;
  const controlPlanes = plan.nodes.filter(({ role }) => role === "controlplane");
  const record = { ...context.record, approval: ports.approvalFor?.(plan.prepared) ?? context.record.approval };
  const journal = openJournal(record, {
    held,
    lock: write.lock,
    holder,
    clock,
    awaitsLock: held === undefined && repairsApi(plan) && !plan.intent.consents.withoutLock,
    isApiDown: async (abortable) =>
      isApiDown(await observeCluster(controlPlanes, access, { ...abortable, podsOn: [] })),
    onChange: progress.follow,
    signal: context.options.signal,
  });
  if (plan.intent.repairs?.length) journal.beginRepair();

  const { redactor, configs } = plan.prepared;
  const redacting = <Port extends object>(port: Port) => withRedactedErrors(port, redactor, configs);
  const probes = { ...access, kubernetes: redacting(access.kubernetes) };
  const redactLog = createLogRedactor(access, plan.prepared);
  const nodeControl = redacting(withRedactedWarnings(write.nodes, plan.prepared));
  const timing = { clock, signal: context.options.signal };
  const readPauseReason = createPauseReader(context);
  let key: KeyedHash | undefined;
  const execution: Execution = {
    id,
    cluster: context.spec.cluster,
    nodes: plan.nodes,
    intent: plan.intent,
    owned: ownedBy(plan.intent),
    ports: {
      probes,
      components: access.nodes,
      redactLog,
      redactJobText: createJobRedactor(plan.nodes, access, plan.prepared),
      machines: access.machines,
      liveNodes: access.liveNodes,
      ...sealPower(withNodeOutput(nodeControl, redactLog, context.options)),
      kubernetesControl: redacting(withRedactedDenials(write.kubernetes, plan.prepared)),
      saveInstallResult: write.saveInstallResult,
      openHelmfile: write.openHelmfile,
      snapshots: write.snapshots,
    },
    progress,
    journal,
    observer: new Observer(plan.nodes, probes, timing),
    storage: createStorageReader(plan.prepared.storage ?? [], context.spec.cluster.checks, probes, timing),
    leaving: new Map(),
    underWay: new Set(),
    failing: new Set(),
    previousStates: new Map(),
    previousNetworks: new Map(),
    interrupters: new Map(),
    snapshots: [],
    readKey: async () => {
      key ??= openKeyedHash(configs) ?? (await readKey(plan.nodes, access.liveNodes, timing));
      return key;
    },
    maxWaitSeconds: (ports.timeLimitSeconds ?? Number.POSITIVE_INFINITY) / 2,
    pulled: new Set(),
    jobs: plan.jobs ?? [],
    passedJobs: new Set(),
    isPublished: ports.isPublished === true,
    clock,
    runnerNode: plan.runnerNode,
    runnerPod: runner.pod,
    signal: context.options.signal,
    stop: context.options.stop,
    reasonToPause: async (next) => {
      if (execution.lateFailure) return timeoutReason(execution.lateFailure);

      const reason = await readPauseReason(next);
      // Without the lock, there is no journal that another run could resume.
      if (reason !== undefined || ports.timeLimit === undefined || held === undefined) return reason;
      return reasonToPauseForTimeLimit(next, execution, { timeLimit: ports.timeLimit, hasQueued: context.hasQueued });
    },
  };
  return execution;
}

/**
 * Creates the function that finds a reason to pause other than the time limit: a newer commit, or a closed window.
 *
 * The reason from `ports.reasonToPause` stays once it is found, even if it was only a GitHub outage, because
 * `pullFirst` has skipped its pulls for it.
 */
function createPauseReader({ plan, ports }: OperationContext) {
  const isSync = plan.rounds !== undefined;
  let syncReason: Reason | undefined;

  return async ({ disrupts, isMidStep, trustsCommit }: NextWork) => {
    if (isMidStep) return undefined;
    if (isSync && !trustsCommit) syncReason ??= await ports.reasonToPause?.();
    return syncReason ?? (disrupts ? plan.closedWindow?.(ports.clock.now()) : undefined);
  };
}
