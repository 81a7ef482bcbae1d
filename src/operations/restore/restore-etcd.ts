/**
 * Restores etcd from a snapshot. The old data is wiped as late as possible.
 *
 * There is no lock or journal until etcd is restored. Each step therefore depends on the nodes' observed state, and
 * running the command again resumes the restore.
 */

import { etcdOf, etcdSources, etcdStateOf, hasLeader, quorumOf, whyUnhealthy } from "../../health/etcd-members.ts";
import { isHealthy, isStopped } from "../../health/etcd-state.ts";
import type { GateFinding } from "../../health/gate.ts";
import { hasRebooted } from "../../health/node-state.ts";
import type { ClusterObservation, ObservedNode } from "../../health/observation.ts";
import { factsIn } from "../../health/observe-cluster.ts";
import { UserError } from "../../shared/errors.ts";
import type { Execution } from "../execution/execution.ts";
import type { WaitContext } from "../execution/node-task.ts";
import { retry, retryOutage, waitWhile } from "../execution/poll.ts";
import type { Detail } from "../execution/record-progress.ts";
import type { VerifiedSnapshot } from "../ports/snapshot-store.ts";
import { awaitInstaller } from "../steps/boot-entries.ts";
import { bootstrapEtcd, findEtcdStart, firstControlPlane } from "../steps/bootstrap-etcd.ts";
import { quoteEtcd } from "../steps/quote-etcd.ts";
import { openNodeContext, passGate, setupSeconds, stopIfAsked, waitUntilJoined } from "../steps/recovery-steps.ts";
import { type Install, sendFirstConfig } from "../steps/send-first-config.ts";
import { snapshotOnce } from "../steps/take-snapshot.ts";
import { type Wipe, wipeWithoutQuorum } from "../steps/wipe-without-quorum.ts";

export interface RestorePlan {
  readonly observation: ClusterObservation;
  readonly installs: readonly Install[];
  /** The nodes with old etcd data. No other node is wiped. */
  readonly survivors: readonly Wipe[];
  fetchSnapshot(): Promise<VerifiedSnapshot>;
}

/** Sets up the new machines, wipes old etcd data, restores the snapshot on one node and waits for the others. */
export async function restoreEtcd(plan: RestorePlan, execution: Execution): Promise<void> {
  const { observation } = plan;
  // Verify the snapshot and set up the new machines before any wipe, so that a failure there loses no etcd data.
  const snapshot = await execution.progress.step(undefined, "verify", (detail) =>
    retryOutage(plan.fetchSnapshot, { ...execution, detail }),
  );
  // If automatic snapshots are enabled, save the survivors' data first. It is only available until their etcd restarts.
  if (etcdSources(observation.nodes).length > 0) await snapshotOnce(observation, execution);

  await setUpMachines(plan, execution);
  await wipeSurvivors(plan, execution);

  const restoreNodeContext = openNodeContext(firstControlPlane(execution.nodes), observation, execution);
  await recover(restoreNodeContext, snapshot, execution);
  await waitForApi(restoreNodeContext);

  await execution.progress.step(undefined, "lock", (detail) => takeLock(execution, detail));
  await waitForNodes(observation, execution);
}

/** Refuses a restore while etcd has a quorum. If no member responds, an available Kubernetes API counts as proof. */
export function gateRestore({ nodes, kubernetes }: ClusterObservation): readonly GateFinding[] {
  const evidence = nodes.filter(seesQuorum).map(({ node }) => `etcd works on ${node.name}`);
  if (kubernetes.kind === "read" && !nodes.some(etcdOf)) evidence.push("the Kubernetes API is available");
  if (evidence.length === 0) return [];

  const hint =
    "Use `replace` for a dead node. Restoring a snapshot anyway requires a reset of the cluster, which deletes the data on all nodes. After an interrupted restore, run `status`: the other nodes join automatically.";
  return [
    { code: "etcd_has_quorum", severity: "error", message: "Cannot restore while etcd has a quorum", evidence, hint },
  ];
}

function seesQuorum(observed: ObservedNode): boolean {
  const etcd = etcdOf(observed);
  return etcd === undefined ? isHealthy(etcdStateOf(observed)) : hasLeader(etcd);
}

async function setUpMachines({ installs, observation }: RestorePlan, execution: Execution): Promise<void> {
  const newControlPlanes: WaitContext[] = [];
  for (const install of installs) {
    stopIfAsked(execution);
    const context = openNodeContext(install.node, observation, execution);
    await context.write("apply", () => sendFirstConfig(install, execution));
    if (install.node.role === "controlplane") newControlPlanes.push(context);
  }

  for (const context of newControlPlanes) await waitUntilBootedWithoutEtcdData(context, "install");
}

/** How long etcd may need to elect a leader after a power failure or an earlier restore. */
const electionSeconds = 60;

/** Wipes the old etcd data node by node. Before each wipe, it checks again that etcd has no quorum. */
async function wipeSurvivors({ survivors, observation }: RestorePlan, execution: Execution): Promise<void> {
  const { nodes, progress, clock, signal } = execution;
  const quorum = quorumOf(nodes.filter(({ role }) => role === "controlplane").length);
  const hasUnresponsiveSurvivor = survivors.some(({ node }) => !factsIn(observation, node.name)?.etcd);
  const mayRegainQuorum = survivors.length >= quorum || hasUnresponsiveSurvivor;
  if (mayRegainQuorum) {
    await progress.step(undefined, "check", (detail) => {
      detail(`waiting ${electionSeconds} seconds for etcd to recover`);
      return clock.sleep(electionSeconds * 1000, signal);
    });
  }

  for (const { node, partitions } of survivors) {
    stopIfAsked(execution);
    const context = openNodeContext(node, observation, execution);
    await awaitInstaller(context);
    const freshObservation = await context.step("check", () =>
      passGate((now) => [...gateRestore(now), ...gateUnreachableControlPlane(now)], execution),
    );

    const facts = factsIn(freshObservation, node.name);
    // Don't wipe a node that has rebooted since the plan, because its data may come from another restore.
    const needsWipe = facts && facts.stage !== "resetting" && isSameBootAsPlanned(context, facts.bootTime);
    if (needsWipe) await context.write("reset", () => wipeWithoutQuorum(context, partitions));
    await waitUntilBootedWithoutEtcdData(context, "reboot");
  }
}

/** Refuses if a control plane node is unreachable. Nodes that only the runner can't reach could have a quorum. */
function gateUnreachableControlPlane({ nodes }: ClusterObservation): readonly GateFinding[] {
  return nodes
    .filter(({ node, reading }) => node.role === "controlplane" && reading.kind !== "read")
    .map(({ node }) => ({
      code: "node_unreachable",
      severity: "error",
      message: `${node.name} doesn't answer`,
      evidence: [],
      hint: runAgainHint,
    }));
}

/** False for a node that the plan couldn't read, such as a new machine. */
function isSameBootAsPlanned({ node, observation }: WaitContext, bootTime: number): boolean {
  const planned = factsIn(observation, node.name);
  return planned !== undefined && !hasRebooted(planned.bootTime, bootTime);
}

const runAgainHint = "Check the node's console, then run `<command>`.";

async function waitUntilBootedWithoutEtcdData(context: WaitContext, step: "install" | "reboot"): Promise<void> {
  const { node } = context;
  await waitFor(context, step, "waits for etcd", async (observed) => {
    const { reading } = observed;
    if (reading.kind === "maintenance") return "it is in maintenance mode";
    if (reading.kind !== "read") return "it is unreachable";
    if (isSameBootAsPlanned(context, reading.facts.bootTime)) return "it hasn't rebooted yet";

    const start = findEtcdStart([observed]);
    if (start.kind === "unknown") return start.why;
    if (start.kind !== "started") return undefined;
    throw new UserError(`${node.name} has etcd data that isn't in the plan`, {
      code: "gate_refused",
      hint: "Run `<command>`.",
    });
  });
}

const uploadRetrySeconds = 60;

/** Uploads the snapshot to the node, and bootstraps etcd from it. */
function recover(context: WaitContext, snapshot: VerifiedSnapshot, execution: Execution): Promise<void> {
  const { node } = context;
  const { nodeControl } = context.ports;

  return context.write("restore", async (detail) => {
    detail(`uploading ${snapshot.name}`);
    const upload = () =>
      retryOutage(() => nodeControl.uploadSnapshot(node, () => snapshot.chunks(context), context), {
        ...context,
        detail,
      });
    await retry(upload, context, uploadRetrySeconds, ({ code }) => code === "unreachable" || code === "node_busy");

    const isSent = await bootstrapEtcd(execution, detail, () =>
      nodeControl.bootstrap(node, { recover: true }, context),
    );
    if (isSent) return detail(snapshot.name);

    const hint = "Run `etcd status`, and find out who else is working on the cluster.";
    throw new UserError("The snapshot was not restored: etcd was started in the meantime", {
      code: "gate_refused",
      hint,
    });
  });
}

/**
 * Waits until etcd and Kubernetes are available. The restore can still fail after the bootstrap call returns.
 * See Talos v1.15.0, internal/app/machined/pkg/controllers/etcd/membership.go.
 */
function waitForApi(context: WaitContext): Promise<void> {
  return waitFor(context, "verify", "etcd and Kubernetes are available", async (observed) => {
    const state = etcdStateOf(observed);
    if (isStopped(state) && state.hasFailed) {
      const command = state.hasService ? "service etcd" : "get etcdmembershipstatus";
      throw new UserError(`etcd on ${context.node.name} could not restore the snapshot`, {
        code: "node_failed",
        hint: `Run \`talosctl -n ${context.node.address} ${command}\` to see why. Then restore again, with another snapshot if needed.`,
        log: await quoteEtcd(observed, context),
      });
    }

    const problem = whyUnhealthy(observed);
    if (problem !== undefined) return problem;

    const { kind } = await context.ports.probes.kubernetes.observe({ signal: context.signal, podsOn: [] });
    return kind === "read" ? undefined : "etcd is restored, but the Kubernetes API is unreachable";
  });
}

function waitFor(
  context: WaitContext,
  step: "install" | "reboot" | "verify",
  successDetail: string,
  findProblem: (observed: ObservedNode) => Promise<string | undefined>,
): Promise<void> {
  const { node, ports } = context;
  const observe = async () => ({ node, reading: await ports.probes.nodes.observe(node, context) });
  const check = async () => findProblem(await observe());

  return context.step(step, async (detail) => {
    const problem = await waitWhile(check, context, setupSeconds(context), detail);
    if (problem === undefined) return detail(successDetail);
    throw new UserError(`${node.name} isn't ready after ${setupSeconds(context)} seconds: ${problem}`, {
      code: "node_timeout",
      hint: runAgainHint,
      log: await quoteEtcd(await observe(), context),
    });
  });
}

/** Acquires the lock in the restored cluster. This replaces the journal in the snapshot. */
async function takeLock({ journal, signal }: Execution, detail: Detail): Promise<void> {
  detail("a lock in the snapshot has to expire first");
  try {
    await journal.acquire({ signal, takesOver: true });
    detail("acquired");
  } catch (error) {
    // The snapshot may contain a manual lock or a newer release's records. The remaining wait needs no lock.
    if (!(error instanceof UserError) || !["lock_held", "format_newer"].includes(error.code)) throw error;
    detail(error.message);
  }
}

/** Waits until all planned nodes have joined, which happens automatically. */
export async function waitForNodes(observation: ClusterObservation, execution: Execution): Promise<void> {
  for (const { node } of execution.intent.nodes) {
    await waitUntilJoined(openNodeContext(node, observation, execution));
    execution.journal.note(node.name, { kind: "complete", hasWorked: true });
  }
}
