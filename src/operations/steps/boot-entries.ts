/** The steps that change a node's boot entries. Each leaves it a working entry, and a fallback to that. */
import type { RebootMode } from "../../cluster/cluster.ts";
import { hashImage, type InstallRecord, pendingInstall } from "../../diff/install-record.ts";
import type { NodeTarget } from "../../health/intent.ts";
import type { NodeFacts } from "../../health/observation.ts";
import { UserError } from "../../shared/errors.ts";
import { factsOf, type NodeTurn } from "../execution/node-work.ts";
import { apiSeconds, retry, withTimeout } from "../execution/poll.ts";

export interface UpgradeTarget extends NodeTarget {
  readonly version: string;
  readonly image: string;
}

/** An installer keeps running after its client is gone. It usually needs a few seconds. */
const installerMs = 60_000;

/** Runs the installer, at most once per boot, and records its start and its result on the node. */
export async function installOnce(turn: NodeTurn, before: NodeFacts, target: UpgradeTarget, pinned: string) {
  const { node, ports, limits, signal } = turn;
  await turn.write("install", async () => {
    const facts = await readSameBoot(turn, before);
    if (pendingInstall(facts) !== undefined) throw bootChanged(turn);

    await turn.holdLock();
    const record = await recordStart(turn, facts, target, "started");
    await withTimeout(`Installing on ${node.name}`, turn, limits.installSeconds, (signal) =>
      ports.nodeControl.installImage(node, pinned, { signal }),
    );

    // The order matters: machined doesn't know the installer's fallback, and would erase it with the record.
    await setFallback(turn, true);
    await ports.nodeControl.recordInstall(node, { ...record, state: "installed" }, { signal });
  });
}

/** Records an install before it starts. */
export async function recordStart(
  turn: NodeTurn,
  { version, schematicId, entry, bootId }: NodeFacts,
  target: UpgradeTarget,
  state: "started" | "at-once",
): Promise<InstallRecord> {
  const { node, ports, pace, signal } = turn;
  if (bootId === undefined) throw bootChanged(turn);

  const record = {
    version: target.version,
    schematicId: target.schematicId,
    imageHash: hashImage(target.image),
    previous: { version, schematicId, entry },
    bootId,
    startedAt: pace.now(),
    state,
  };
  await ports.nodeControl.recordInstall(node, record, { signal });
  await turn.holdLock();
  return record;
}

/** Takes the place of an install after an earlier one in this boot, which may still run. */
export async function awaitInstaller(turn: NodeTurn, before: NodeFacts, pending: InstallRecord): Promise<void> {
  const { node, ports, pace, signal } = turn;
  const isInstalled = pending.state === "installed";
  await turn.write("install", async (detail) => {
    detail(isInstalled ? `${pending.version} is installed already` : "an earlier install has an unknown result");
    const remainingMs = Math.min(installerMs, pending.startedAt + installerMs - pace.now());
    if (!isInstalled && remainingMs > 0) await pace.sleep(remainingMs, signal);

    await readSameBoot(turn, before);
    if (!pending.isDamaged) return;

    // A damaged record would count in the next boot too.
    await turn.holdLock();
    await ports.nodeControl.recordInstall(node, pending, { signal });
  });
}

/**
 * Reboots into the default entry, with a fallback. An installer can fail before it sets one,
 * and Talos drops it if the current boot gets ready only after the install.
 */
export async function startInstalled(turn: NodeTurn, mode: RebootMode): Promise<void> {
  const { node, ports, signal } = turn;
  await turn.write("reboot", async () => {
    await setFallback(turn, true);
    await ports.nodeControl.reboot(node, mode, { signal });
  });
}

/** Reboots into the entry that isn't the default. Talos' own rollback has no fallback, so a broken entry would loop. */
export async function switchEntry(turn: NodeTurn, { fallbackPending }: NodeFacts): Promise<void> {
  const { node, ports, signal } = turn;
  await turn.write("rollback", async () => {
    await setFallback(turn, true);
    try {
      await ports.nodeControl.rollback(node, { signal });
    } catch (error) {
      const isRefused = error instanceof UserError && error.code === "operation_refused";
      if (isRefused && !fallbackPending) await setFallback(turn, false);
      throw error;
    }
  });
}

async function setFallback(turn: NodeTurn, isOn: boolean): Promise<void> {
  await turn.holdLock();
  await turn.ports.nodeControl.setFallback(turn.node, isOn, { signal: turn.signal });
  await turn.holdLock();
}

/**
 * Reads the node again. A reboot during the drain can have changed its default entry.
 *
 * @throws UserError `node_busy`
 */
export async function readSameBoot(turn: NodeTurn, before: NodeFacts): Promise<NodeFacts> {
  const { node, ports, signal } = turn;
  const read = async () => factsOf(node, await ports.probes.nodes.observe(node, { signal }));
  const facts = await retry(read, turn, apiSeconds);
  if (facts.bootId !== before.bootId) throw bootChanged(turn);
  return facts;
}

function bootChanged({ node }: NodeTurn): UserError {
  return new UserError(`Cannot change the boot entries of ${node.name}: it rebooted or ran an installer just now`, {
    code: "node_busy",
    hint: "Run `continue` when it is ready.",
  });
}
