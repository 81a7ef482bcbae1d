/** The steps that change a node's boot entries. Each leaves it a working entry, and a fallback to that. */
import type { RebootMode } from "../../desired/cluster/cluster.ts";
import { hashImage, type InstallRecord, pendingInstall } from "../../diff/install-record.ts";
import type { NodeTarget } from "../../health/intent.ts";
import type { NodeFacts } from "../../health/observation.ts";
import { UserError } from "../../shared/errors.ts";
import { factsOf, type StepContext } from "../execution/node-task.ts";
import { apiSeconds, retry, withTimeout } from "../execution/poll.ts";

export interface UpgradeTarget extends NodeTarget, Pick<InstallRecord, "isFromCommand"> {
  readonly version: string;
  readonly image: string;
}

/** An installer keeps running after its client is gone. It usually needs a few seconds. */
const installerMs = 60_000;

/** Runs the installer, at most once per boot, and records its start and its result on the node. */
export async function installOnce(context: StepContext, before: NodeFacts, target: UpgradeTarget, pinned: string) {
  const { node, ports, limits, signal } = context;
  await context.write("install", async () => {
    const facts = await readSameBoot(context, before);
    if (pendingInstall(facts) !== undefined) throw bootChanged(context);

    await context.holdLock();
    const record = await recordStart(context, facts, target, "started");
    await withTimeout(`Installing on ${node.name}`, context, limits.installSeconds, (signal) =>
      ports.nodeControl.installImage(node, pinned, { signal }),
    );

    // The order matters: machined doesn't know the installer's fallback, and would erase it with the record.
    await setFallback(context, true);
    await ports.nodeControl.recordInstall(node, { ...record, state: "installed" }, { signal });
  });
}

/** Records an install before it starts. */
export async function recordStart(
  context: StepContext,
  { version, schematicId, entry, bootId }: NodeFacts,
  target: UpgradeTarget,
  state: "started" | "at-once",
): Promise<InstallRecord> {
  const { node, ports, clock, signal } = context;
  if (bootId === undefined) throw bootChanged(context);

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

/** Takes the place of an install after an earlier one in this boot, which may still run. */
export async function awaitInstaller(context: StepContext, before: NodeFacts, pending: InstallRecord): Promise<void> {
  const { node, ports, clock, signal } = context;
  const isInstalled = pending.state === "installed";
  await context.write("install", async (detail) => {
    detail(isInstalled ? `${pending.version} is already installed` : "an earlier install has an unknown result");
    const remainingMs = Math.min(installerMs, pending.startedAt + installerMs - clock.now());
    if (!isInstalled && remainingMs > 0) await clock.sleep(remainingMs, signal);

    await readSameBoot(context, before);
    if (!pending.isDamaged) return;

    // A damaged record would count in the next boot too.
    await context.holdLock();
    await ports.nodeControl.recordInstall(node, pending, { signal });
  });
}

/**
 * Reboots into the default entry, with a fallback. An installer can fail before it sets one,
 * and Talos drops it if the current boot gets ready only after the install.
 */
export async function rebootIntoDefault(context: StepContext, mode: RebootMode): Promise<void> {
  const { node, ports, signal } = context;
  await context.write("reboot", async () => {
    await setFallback(context, true);
    await ports.nodeControl.reboot(node, mode, { signal });
  });
}

/** Reboots into the entry that isn't the default. Talos' own rollback has no fallback, so a broken entry would loop. */
export async function switchEntry(context: StepContext, { fallbackPending }: NodeFacts): Promise<void> {
  const { node, ports, signal } = context;
  await context.write("rollback", async () => {
    await setFallback(context, true);
    try {
      await ports.nodeControl.rollback(node, { signal });
    } catch (error) {
      const isRefused = error instanceof UserError && error.code === "operation_refused";
      if (isRefused && !fallbackPending) await setFallback(context, false);
      throw error;
    }
  });
}

async function setFallback(context: StepContext, isOn: boolean): Promise<void> {
  await context.holdLock();
  await context.ports.nodeControl.setFallback(context.node, isOn, { signal: context.signal });
  await context.holdLock();
}

/**
 * Reads the node again. A reboot during the drain can have changed its default entry.
 *
 * @throws UserError `node_busy`
 */
export async function readSameBoot(context: StepContext, before: NodeFacts): Promise<NodeFacts> {
  const { node, ports, signal } = context;
  const read = async () => factsOf(node, await ports.probes.nodes.observe(node, { signal }));
  const facts = await retry(read, context, apiSeconds);
  if (facts.bootId !== before.bootId) throw bootChanged(context);
  return facts;
}

function bootChanged({ node }: StepContext): UserError {
  return new UserError(`Cannot change the boot entries of ${node.name}: it rebooted or ran an installer just now`, {
    code: "node_busy",
    hint: "Run `continue` when it is ready.",
  });
}
