import type { Node, RebootMode } from "../../desired/cluster/cluster.ts";
import { sha256 } from "../../diff/digest-plan.ts";
import { etcdSources } from "../../health/etcd-members.ts";
import { UserError } from "../../shared/errors.ts";
import { plural } from "../../shared/plain-text.ts";
import { hasFeature } from "../../talos/releases.ts";
import { factsOf, type NodeContext, type NodeTask } from "../execution/node-task.ts";
import { retryNode } from "../execution/poll.ts";
import { readOwnConfig } from "../steps/read-own-config.ts";
import { describeReboot, drainAndReboot } from "../steps/reboot-node.ts";
import type { ConfigChange } from "../steps/verify-config.ts";
import { canTry, isUnconfirmed, resumeTry, tryConfig } from "./try-config.ts";

/**
 * Matches a line of `ConfigChange.changes` about the encryption of STATE, which Talos copies to META at once.
 * See Talos v1.15.0, internal/app/machined/pkg/controllers/block/volume_config.go.
 */
const stateEncryption = /"VolumeConfig","STATE",|"systemDiskEncryption"(?!,"ephemeral")/;

export interface ApplyOptions {
  readonly mode: "auto" | "no-reboot" | "staged" | "try";
  readonly rebootMode: RebootMode;
  readonly skipsDrain?: boolean;
  /** In try mode, how long Talos waits for a confirmation before it rolls the config back. */
  readonly revertAfterSeconds: number;
}

/**
 * Plans the work that applies a config to one node.
 *
 * In mode auto, a change that needs a reboot is staged. Then the node is drained and rebooted.
 */
export function applyConfig(node: Node, change: ConfigChange, options: ApplyOptions): NodeTask {
  const reboots = options.mode === "auto" && !change.unchanged && change.reboot.kind !== "none";
  const isAppliedLive = !reboots && options.mode !== "staged";
  const restartsApiServer = isAppliedLive && change.restarts.includes("kube-apiserver");
  const restartsEtcd = isAppliedLive && change.restartsEtcd;
  const writesMeta = isAppliedLive && change.changes.some((line) => stateEncryption.test(line));
  const isActivated = !change.unchanged && options.mode !== "staged";
  const isTried = options.mode === "try" || (options.mode === "auto" && !reboots && !change.hasStagedConfig);
  const networkChange = isTried ? "tried" : "untried";
  // The node's config is compared byte by byte, and an unchanged config may be formatted unlike the desired config.
  const expectedConfig = change.unchanged ? change.live : change.config;

  return {
    intent: {
      node,
      disrupts: reboots,
      drains: reboots,
      leavesEtcd: false,
      restartsApiServer,
      restartsEtcd,
      writesMeta,
    },
    unchanged: change.unchanged && !change.unsaved,
    summary: summarize(change, options, reboots),
    changes: change.changes,
    effects: isActivated ? change.effects : undefined,
    restarts: isActivated ? change.restarts : undefined,
    config: isActivated && !reboots ? change.config : undefined,
    networkChange: change.changesNetwork ? networkChange : undefined,
    isInert: change.isInert && !reboots,
    revertible: options.mode !== "staged",
    rebootMode: options.rebootMode,
    status: async (view, ports, abortable) => {
      const live = await readOwnConfig({ ...view, ports, ...abortable }, sha256(change.live));
      if (Buffer.compare(live.config, expectedConfig) !== 0) return "pending";
      return isUnconfirmed(view, change) ? "started" : "done";
    },
    run: async (context, status) => {
      if (status === "started") return resumeTry(context, expectedConfig);
      if (restartsEtcd) await prepareEtcdRestart(context);
      if (options.mode === "try") return tryConfig(context, change, options.revertAfterSeconds);
      if (options.mode === "staged") return applyWith(context, change, "staged");
      if (options.mode === "no-reboot") return applyAndVerify(context, change);
      if (reboots) return applyWithPlannedReboot(context, change, options.rebootMode);

      await rejectUnplannedReboot(context, change);
      return applyWithoutReboot(context, change);
    },
  };
}

/** Takes the snapshot that is due, unless etcd is down everywhere. Another member may fail meanwhile, so gates follow. */
async function prepareEtcdRestart(context: NodeContext): Promise<void> {
  if (etcdSources(context.observation.nodes).length > 0) await context.snapshot();
  await context.endPreparation();
  await context.gate();
}

async function applyWithPlannedReboot(context: NodeContext, change: ConfigChange, mode: RebootMode): Promise<void> {
  const reported = await dryRun(context, change);
  // `manual`: Talos accepts the change without a reboot, but the change only takes effect after one.
  const canSkipReboot = reported !== undefined && reported !== "reboot" && change.reboot.kind !== "manual";
  if (canSkipReboot) return applyWithoutReboot(context, change);

  await drainAndReboot(context, mode, () => applyWith(context, change, "staged"));
  await context.verify({ config: change.config });
}

/** Prefers try mode, in which Talos rolls back a config that makes the node unreachable. */
function applyWithoutReboot(context: NodeContext, change: ConfigChange): Promise<void> {
  const mustTry = context.task.networkChange === "tried";
  return mustTry || canTry(context) ? tryConfig(context, change) : applyAndVerify(context, change);
}

async function applyAndVerify(context: NodeContext, change: ConfigChange): Promise<void> {
  await applyWith(context, change, "no-reboot");
  await context.verify({ config: change.config });
}

function summarize(
  { unchanged, unsaved, changes, reboot, restartsEtcd }: ConfigChange,
  { mode, rebootMode, skipsDrain, revertAfterSeconds }: ApplyOptions,
  reboots: boolean,
): string {
  if (unsaved) return "saves the active config, replacing a different one on disk";
  if (unchanged) return "already has the desired config";

  const count = plural(changes.length, "change");
  if (reboots) return `${count}, ${skipsDrain ? "no drain" : "drains"}, ${describeReboot(rebootMode)}`;
  if (mode === "staged") return `${count}, active after the next reboot`;

  const what = restartsEtcd ? `${count}, restarts etcd` : count;
  if (mode === "try")
    return `${what}, in try mode: kept if the node stays healthy, otherwise rolled back after ${revertAfterSeconds} seconds plus the stabilization time`;
  return reboot.kind === "manual" ? `${what}, partly active only after a reboot` : `${what}, without a reboot`;
}

/** Throws UserError `plan_changed` if a dry run shows that the config needs an unplanned reboot. */
async function rejectUnplannedReboot(context: NodeContext, change: ConfigChange): Promise<void> {
  if ((await dryRun(context, change)) !== "reboot") return;
  throw new UserError(`Cannot apply to ${context.node.name}: the node needs a reboot that isn't in the approved plan`, {
    code: "plan_changed",
    hint: `Run \`apply ${context.node.name} --mode staged\`, then \`reboot ${context.node.name}\`.`,
  });
}

/**
 * Asks the node in a dry run whether the config needs a reboot.
 *
 * Returns undefined on Talos 1.14 and later, which always report "no reboot". Also returns undefined if the config on
 * disk isn't the active config, because on the earlier versions, even a dry run cancels the rollback timer of try mode.
 * See Talos v1.13.14 and v1.15.0, internal/app/machined/internal/server/v1alpha1/v1alpha1_server.go.
 */
async function dryRun(context: NodeContext, { config }: ConfigChange) {
  const { ports, reading, signal, node } = context;
  const facts = factsOf(node, reading);
  if (hasFeature(facts.version, "applies-without-reboot") || facts.stagedConfig) return undefined;

  await context.holdLock();
  return context.step("check", async (detail) => {
    const ask = () => ports.nodeControl.apply(node, { config, mode: "auto", dryRun: true }, { signal });
    const { resolved } = await retryNode(ask, { ...context, detail });
    detail(
      resolved === "reboot" ? "the node reports that it needs a reboot" : "the node reports that no reboot is needed",
    );
    return resolved;
  });
}

/**
 * Applies the config to the node.
 * @throws UserError `unreachable`, or `plan_changed` if the live config has changed since the plan
 */
export async function applyWith(
  context: NodeContext,
  change: ConfigChange,
  mode: "no-reboot" | "staged",
): Promise<void> {
  const { ports, signal, node } = context;
  await retryNode(() => readOwnConfig(context, sha256(change.live)), context);
  await context.write({ step: "apply", config: change.config }, async (detail) => {
    const { warnings } = await ports.nodeControl.apply(node, { config: change.config, mode }, { signal });
    if (warnings.length > 0) detail(warnings.join("; "));
  });
}
