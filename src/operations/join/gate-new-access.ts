import { configsOf, type Desired } from "../../desired/layouts/desire-nodes.ts";
import { parseLiveConfig } from "../../diff/compare-node.ts";
import { findConfigDangers, findGrantsOfNew } from "../../diff/dangers/find-dangers.ts";
import { collectKeys } from "../../diff/dangers/secret-rules.ts";
import type { GateFinding } from "../../health/gate.ts";
import type { Consents } from "../../health/intent.ts";
import { renderControlPlane } from "../../plan/with-keys.ts";
import { gateGrants, gateRule } from "../engine/gates/gate-dangers.ts";
import type { RecoverySource } from "../engine/recovery-plan.ts";

/**
 * Compares a machine's first config with a running node's, preferably of the same role. Reports the further access that
 * it grants, and refuses keys that the cluster has replaced.
 */
export async function gateNewAccess(
  [machine]: readonly Desired[],
  consents: Pick<Consents, "allow">,
  { observation, access, revision: { cluster, context }, redactor }: RecoverySource,
): Promise<readonly GateFinding[]> {
  if (machine?.kind !== "built") return [];

  const { node } = machine.desired;
  const running = observation.nodes.filter(({ reading }) => reading.kind === "read").map((other) => other.node);
  const peer = running.find(({ role }) => role === node.role) ?? running[0];
  const reading = peer && (await access.liveNodes.read(peer, context));
  // If no node is reachable, all access in the config counts as new.
  const live =
    peer && reading?.kind === "read" ? { ...reading.live, ...parseLiveConfig(peer, reading.live) } : undefined;
  const current = { config: live?.config ?? { documents: [] }, schematic: live?.schematic };

  const controlPlaneConfigs = configsOf(await renderControlPlane([machine], context, cluster));
  const keys = collectKeys(controlPlaneConfigs, [current.config]);
  const grants = findGrantsOfNew({ ...machine.desired, keys }, current);
  const dangers = findConfigDangers(node.role, { live: current.config, desired: machine.desired.config, hostname: "" });
  const refusals = dangers.filter(({ rule }) => rule.isRefused);
  return [
    ...refusals.flatMap(({ rule, place }) => gateRule(rule, [`${node.name}: ${place}`], consents)),
    ...gateGrants(
      grants.map((grant) => ({ ...grant, node })),
      consents,
      redactor,
    ),
  ];
}
