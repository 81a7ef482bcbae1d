import { configsOf, type Desired } from "../../desired/layouts/desire-nodes.ts";
import { findGrantsOfNew } from "../../diff/dangers/find-dangers.ts";
import { collectKeys } from "../../diff/dangers/secret-rules.ts";
import type { GateFinding } from "../../health/gate.ts";
import type { Consents } from "../../health/intent.ts";
import { renderControlPlane } from "../../plan/with-keys.ts";
import { gateGrants } from "../engine/gates/gate-dangers.ts";
import { readPeer } from "../engine/installs/read-peer.ts";
import type { RecoverySource } from "../engine/recovery-plan.ts";

/** Reports the access that a machine's first config grants beyond a running node's. Without such a node, all is new. */
export async function gateNewAccess(
  [machine]: readonly Desired[],
  consents: Pick<Consents, "allow">,
  source: RecoverySource,
): Promise<readonly GateFinding[]> {
  if (machine?.kind !== "built") return [];

  const { node } = machine.desired;
  const { cluster, context } = source.revision;
  const current = await readPeer(node, source);

  const controlPlaneConfigs = configsOf(await renderControlPlane([machine], context, cluster));
  const keys = collectKeys(controlPlaneConfigs, [current.config]);
  const grants = findGrantsOfNew({ ...machine.desired, keys }, current).map((grant) => ({ ...grant, node }));
  return gateGrants(grants, consents, source.redactor);
}
