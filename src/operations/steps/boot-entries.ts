/**
 * The steps that change a node's boot entries. Every step keeps a working entry that the node can fall back to.
 *
 * The fallback is the `Upgrade` tag in the META partition. While the tag is set, Talos switches to the other boot entry
 * after a failed boot.
 * See Talos v1.13.9, internal/app/machined/revert.go.
 */

import type { RebootMode } from "../../desired/cluster/cluster.ts";
import { hashImage, type InstallRecord, pendingInstall } from "../../diff/install-record.ts";
import type { NodeTarget } from "../../health/intent.ts";
import type { NodeFacts } from "../../health/observation.ts";
import { UserError } from "../../shared/errors.ts";
import { factsOf, type StepContext } from "../execution/node-task.ts";
import { apiSeconds, retry, withTimeout } from "../execution/poll.ts";
import type { PowerControl } from "../ports/node-control.ts";

export interface UpgradeTarget extends NodeTarget {
  readonly version: string;
  readonly image: string;
}

/**
 * How long to wait for an interrupted install. The installer usually needs a few seconds, and keeps running after its
 * client disconnects. See Talos v1.13.9, internal/app/lifecycle/container.go.
 */
const installerMs = 60_000;

/** Runs the installer, at most once per boot, and records its start and its result on the node. */
export async function installOnce(context: StepContext, before: NodeFacts, target: UpgradeTarget, pinnedImage: string) {
  const { node, ports, limits, signal } = context;
  await context.write("install", async () => {
    const facts = await readSameBoot(context, before);
    if (pendingInstall(facts) !== undefined) throw bootChangedError(context);

    await context.holdLock();
    const record = await recordStart(context, facts, target, "started");
    await withTimeout(`Installing on ${node.name}`, context, limits.installSeconds, (signal) =>
      ports.nodeControl.installImage(node, pinnedImage, { signal }),
    );

    // Set the fallback first. machined overwrites META from memory, so saving the record would erase the fallback that
    // the installer wrote. See Talos v1.13.9, internal/pkg/meta/meta.go.
    await setFallback(context, { enabled: true });
    await ports.nodeControl.recordInstall(node, { ...record, state: "installed" }, { signal });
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

/** Waits for an installer that was started earlier in this boot, instead of installing again. */
export async function awaitInstaller(context: StepContext, before: NodeFacts, pending: InstallRecord): Promise<void> {
  const { node, ports, clock, signal } = context;
  const isInstalled = pending.state === "installed";
  await context.write("install", async (detail) => {
    detail(isInstalled ? `${pending.version} is already installed` : "an earlier install has an unknown result");
    const remainingMs = Math.min(installerMs, pending.startedAt + installerMs - clock.now());
    if (!isInstalled && remainingMs > 0) await clock.sleep(remainingMs, signal);

    await readSameBoot(context, before);
    if (!pending.isDamaged) return;

    // Rewrite a damaged record, or it would still look like a pending install after the reboot.
    await context.holdLock();
    await ports.nodeControl.recordInstall(node, pending, { signal });
  });
}

/**
 * Sets the fallback, and reboots into the default boot entry.
 *
 * The fallback may be missing: the installer can fail before setting it, and Talos removes it when the current boot
 * first becomes ready, even if that happens after the install.
 * See Talos v1.13.9, internal/app/machined/pkg/controllers/runtime/drop_upgrade_fallback.go.
 */
export async function rebootIntoDefault(context: StepContext, power: PowerControl, mode: RebootMode): Promise<void> {
  const { node, signal } = context;
  await context.write("reboot", async () => {
    await setFallback(context, { enabled: true });
    await power.reboot(node, mode, { signal });
  });
}

/**
 * Sets the fallback, and reboots into the boot entry that isn't the default.
 *
 * Talos' `Rollback` call sets no fallback, so a broken entry would cause a boot loop.
 * See Talos v1.13.9, internal/app/machined/internal/server/v1alpha1/v1alpha1_server.go.
 */
export async function switchEntry(
  context: StepContext,
  power: PowerControl,
  { fallbackPending: hadFallback }: NodeFacts,
): Promise<void> {
  const { node, signal } = context;
  await context.write("rollback", async () => {
    await setFallback(context, { enabled: true });
    try {
      await power.rollback(node, { signal });
    } catch (error) {
      // Remove our fallback only after a definite refusal. After any other error, the node may be rebooting.
      const isRefused = error instanceof UserError && error.code === "operation_refused";
      if (isRefused && !hadFallback) await setFallback(context, { enabled: false });
      throw error;
    }
  });
}

/** Sets or removes the fallback. The second check of the lock protects the caller's next write. */
async function setFallback(context: StepContext, { enabled }: { readonly enabled: boolean }): Promise<void> {
  await context.holdLock();
  await context.ports.nodeControl.setFallback(context.node, enabled, { signal: context.signal });
  await context.holdLock();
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
