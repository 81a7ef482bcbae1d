/**
 * The steps that change a node's boot entries.
 *
 * Only Talos' installer sets the fallback, which is the `Upgrade` tag in the META partition. While the tag is set, Talos
 * switches to the other boot entry after a failed boot. A write to META between the installer's start and the reboot
 * would erase the tag, so the install record is only written before and after that time.
 * See Talos v1.15.0, internal/app/machined/revert.go and internal/pkg/meta/meta.go.
 */

import type { RebootMode } from "../../desired/cluster/cluster.ts";
import { hashImage, type InstallRecord, pendingInstall } from "../../diff/install-record.ts";
import type { InstallResult } from "../../diff/install-schema.ts";
import type { NodeTarget } from "../../health/intent.ts";
import type { NodeFacts } from "../../health/observation.ts";
import { factsIn } from "../../health/observe-cluster.ts";
import { ignoreUserError, UserError } from "../../shared/errors.ts";
import { factsOf, type StepContext, type WaitContext } from "../execution/node-task.ts";
import { apiSeconds, poll, retry, retryKubernetes, retryNode, withTimeout } from "../execution/poll.ts";
import type { Detail } from "../execution/record-progress.ts";
import type { PowerControl } from "../ports/node-control.ts";

export interface UpgradeTarget extends NodeTarget {
  readonly version: string;
  readonly image: string;
}

/** The time for the installer of an interrupted run to start. It usually needs a few seconds in all. */
const installerMs = 60_000;

/** Runs the installer, at most once per boot. Records its start on the node, and its result in the cluster. */
export async function installOnce(
  context: WaitContext,
  before: NodeFacts,
  target: UpgradeTarget,
  pinnedImage: string,
): Promise<void> {
  const { node, ports, limits } = context;
  await context.write("install", async (detail) => {
    const facts = await readSameBoot(context, before);
    if (pendingInstall(facts) !== undefined) throw bootChangedError(context);

    await context.holdLock();
    const { startedAt } = await recordStart(context, facts, target, "started");
    try {
      await withTimeout(`Installing on ${node.name}`, context, limits.installSeconds, (signal) =>
        ports.nodeControl.installImage(node, pinnedImage, { signal }),
      );
    } catch (error) {
      const hasFailed = error instanceof UserError && error.code === "install_failed";
      if (hasFailed) await saveResult(context, { startedAt, state: "failed" }, detail);
      throw error;
    }
    await saveResult(context, { startedAt, state: "installed" }, detail);
  });
}

/** Saves an installer's result. An upgrade also has to work without Kubernetes, and later runs then find no result. */
async function saveResult(context: WaitContext, result: InstallResult, detail: Detail): Promise<void> {
  const { node, ports, observation, signal } = context;
  const save = () => ports.saveInstallResult(node, result, { signal });
  await (observation.kubernetes.kind === "read" ? retryKubernetes(save, context) : save()).catch((error) => {
    ignoreUserError(error);
    detail("its result couldn't be saved in Kubernetes");
  });
}

/**
 * Records an install on the node before it starts, so that a later run finds an interrupted install.
 * @param state `at-once` if one Talos call both installs and reboots, otherwise `started`
 */
export async function recordStart(
  context: StepContext,
  { version, schematicId, entry, bootId }: NodeFacts,
  target: UpgradeTarget,
  state: "started" | "at-once",
): Promise<InstallRecord> {
  const { node, ports, clock, signal } = context;
  if (bootId === undefined) throw bootChangedError(context);

  const record = {
    version: target.version,
    schematicId: target.schematicId,
    imageHash: hashImage(target.image),
    previous: { version, schematicId, entry },
    isFromCommand: target.isFromCommand,
    bootId,
    startedAt: clock.now(),
    state,
  };
  await ports.nodeControl.recordInstall(node, record, { signal });
  await context.holdLock();
  return record;
}

/** Continues with the install that an earlier run has started in this boot, instead of installing again. */
export async function adoptInstall(context: StepContext, before: NodeFacts, pending: InstallRecord): Promise<void> {
  await context.write("install", async (detail) => {
    const isInstalled = pending.state === "installed";
    detail(isInstalled ? `${pending.version} is already installed` : "an earlier install has an unknown result");
    await readSameBoot(context, before);
  });
}

/**
 * Waits for the installer of an interrupted run, so that the node doesn't go down before it has a fallback.
 *
 * An installer keeps running after its client disconnects, and sets the fallback last. Meanwhile, Talos lists its
 * process. See Talos v1.15.0, internal/app/lifecycle/container.go.
 * @throws UserError `node_busy` if it is still running after the install timeout
 */
export async function awaitInstaller(context: WaitContext): Promise<void> {
  const { node, observation, ports, limits, clock, signal } = context;
  const facts = factsIn(observation, node.name);
  const pending = facts && pendingInstall(facts);
  if (pending?.state !== "started" || pending.risk === "failed") return;

  const hasEnded = async () => {
    const processes = await retryNode(() => ports.components.resources(node, processKind, { signal }), context);
    return processes.some(({ id }) => id === "installer") ? undefined : true;
  };
  await context.step("check", async (detail) => {
    detail("waiting for an earlier installer");
    const remainingMs = Math.min(installerMs, pending.startedAt + installerMs - clock.now());
    if (remainingMs > 0) await clock.sleep(remainingMs, signal);
    if (!(await poll(hasEnded, context, limits.installSeconds))) throw bootChangedError(context);
  });
}

const processKind = { namespace: "runtime", type: "ServicePIDs.runtime.talos.dev" };

/** Reboots into the default boot entry. */
export function rebootIntoDefault(context: StepContext, power: PowerControl, mode: RebootMode): Promise<void> {
  return context.write("reboot", () => power.reboot(context.node, mode, { signal: context.signal }));
}

/**
 * Reboots into the boot entry that isn't the default. That entry must be known to boot, or the user must have accepted
 * the risk, because Talos' `Rollback` call sets no fallback.
 * See Talos v1.15.0, internal/app/machined/internal/server/v1alpha1/v1alpha1_server.go.
 */
export function switchEntry(context: StepContext, power: PowerControl): Promise<void> {
  return context.write("rollback", () => power.rollback(context.node, { signal: context.signal }));
}

/** Rewrites the install record. Only call this after a reboot, and before another installer starts. */
export async function rewriteRecord(context: StepContext, record: InstallRecord): Promise<void> {
  await context.holdLock();
  await context.ports.nodeControl.recordInstall(context.node, record, { signal: context.signal });
}

/**
 * Reads the node's facts again, and verifies that the node hasn't rebooted since `before`.
 *
 * A reboot during the drain may have changed the default boot entry.
 * @throws UserError `node_busy`
 */
export async function readSameBoot(context: StepContext, before: NodeFacts): Promise<NodeFacts> {
  const { node, ports, signal } = context;
  const read = async () => factsOf(node, await ports.probes.nodes.observe(node, { signal }));
  const facts = await retry(read, context, apiSeconds);
  if (facts.bootId !== before.bootId) throw bootChangedError(context);
  return facts;
}

function bootChangedError({ node }: StepContext): UserError {
  return new UserError(`Cannot change the boot entries of ${node.name}: it rebooted or ran an installer just now`, {
    code: "node_busy",
    hint: "Run `continue` when it is ready.",
  });
}
