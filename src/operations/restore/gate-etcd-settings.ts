/** Keeps a restore from wiping nodes whose config may be what has stopped etcd. A wipe doesn't change the config. */

import type { Node } from "../../desired/cluster/cluster.ts";
import { desireStates, resolveDesired } from "../../desired/layouts/desire-nodes.ts";
import { parseLiveConfig } from "../../diff/compare-node.ts";
import { stopsAny } from "../../health/effects/blocking-mismatches.ts";
import { describeMismatches } from "../../health/effects/describe-mismatches.ts";
import type { GateFinding } from "../../health/gate.ts";
import type { Consents } from "../../health/intent.ts";
import { requireConsent } from "../../health/require-consent.ts";
import { changesEtcd } from "../../talos/changes/transitions.ts";
import type { RecoverySource } from "../engine/recovery-plan.ts";

/**
 * Requires consent if Talos rejects a survivor's etcd settings, or if they differ from the repository's.
 *
 * A restore needs neither configs nor secrets for its survivors, so whatever can't be read or built doesn't block it.
 */
export async function gateEtcdSettings(
  survivors: readonly Node[],
  source: RecoverySource,
  consents: Pick<Consents, "allow">,
): Promise<readonly GateFinding[]> {
  const evidence = (await Promise.all([listRejected(survivors, source), listOutdated(survivors, source)])).flat();
  if (evidence.length === 0) return [];

  const message = "etcd's settings may be the cause of the outage, and would also stop the restored etcd";
  const hint = "If so, correct them in the repository and run `sync`, which keeps the data.";
  return [requireConsent("control-plane", { code: "config_not_in_effect", message, evidence, hint }, consents)];
}

async function listRejected(survivors: readonly Node[], { observation, access, redactor, revision }: RecoverySource) {
  const observed = observation.nodes.filter(({ node }) => survivors.includes(node));
  const ports = { nodes: access.nodes, liveNodes: access.liveNodes, redactor, signal: revision.context.signal };
  const reports = await describeMismatches(observed, [], ports);
  return reports.flatMap(({ finding, mismatches }) =>
    mismatches.filter((mismatch) => stopsAny(["etcd"], mismatch)).map(({ text }) => `${finding.node}: ${text}`),
  );
}

async function listOutdated(survivors: readonly Node[], { access, revision: { cluster, context } }: RecoverySource) {
  const results = await resolveDesired(await desireStates(cluster, survivors, context), access.stores, context.signal);
  const lines = results.map(async (result) => {
    if (result.kind !== "built" || result.desired.config === undefined) return [];

    const { node, config: desired } = result.desired;
    const reading = await access.liveNodes.read(node, context);
    if (reading.kind !== "read") return [];

    // After the wipe, the node boots with the config on its disk.
    const { config, persistent = config } = parseLiveConfig(node, reading.live);
    const isOutdated = changesEtcd({ live: persistent, desired, etcdAddresses: reading.live.etcdAddresses });
    return isOutdated ? [`${node.name}: etcd's settings differ from the repository's`] : [];
  });
  return (await Promise.all(lines)).flat();
}
