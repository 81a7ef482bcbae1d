import type { RebootMode } from "../../desired/cluster/cluster.ts";
import { type InstallRecord, isStaged, pendingInstall } from "../../diff/install-record.ts";
import { runsTarget } from "../../health/node-state.ts";
import type { NodeFacts } from "../../health/observation.ts";
import type { UpgradeTarget } from "../steps/boot-entries.ts";
import { describeReboot } from "../steps/reboot-node.ts";

/** Describes a node's upgrade in one line of the plan. */
export function summarizeUpgrade(
  facts: NodeFacts,
  target: UpgradeTarget,
  { staysUp, mode }: { readonly staysUp: boolean; readonly mode: RebootMode },
): string {
  const schematic = target.schematicId === undefined ? "" : ` with schematic ${target.schematicId.slice(0, 8)}`;
  const keepsVersion = facts.version === target.version;
  const step = keepsVersion ? `${target.version}${schematic}` : `${facts.version} → ${target.version}`;
  const staysWithFactory = target.schematicId !== undefined && facts.schematicId !== undefined;
  const change = staysWithFactory ? step : `${step} (${target.image})`;
  const howItBoots = staysUp ? "boots into it at the next reboot" : describeReboot(mode);
  if (isStaged(facts, target)) return `${change} is already installed, ${howItBoots}`;

  const isRunning = runsTarget(facts, target);
  const pending = pendingInstall(facts);
  if (pending === undefined) {
    if (isRunning) return `already runs ${target.version}`;
    return staysUp ? `installs ${change}, ${howItBoots}` : `${change}, ${howItBoots}`;
  }

  const purpose = describeClearing(pending);
  if (isRunning) return `stays at ${target.version}, reboots ${purpose}`;
  return `${change}, ${howItBoots}, after a reboot ${purpose}`;
}

function describeClearing({ state, version }: InstallRecord): string {
  if (state === "installed") return `to discard the staged ${version}`;
  return `to find out whether an interrupted install starts ${version}`;
}
