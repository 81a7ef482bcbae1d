/**
 * Decides whether a node's other boot entry is safe to start. Talos' `Rollback` call doesn't check compatibility.
 * See Talos v1.13.9, internal/app/machined/internal/server/v1alpha1/v1alpha1_server.go.
 */

import type { Node } from "../../desired/cluster/cluster.ts";
import { valuesAt } from "../../diff/dangers/watched-value.ts";
import { sha256 } from "../../diff/digest-plan.ts";
import { pendingInstall, previousSystem, runsSystem } from "../../diff/install-record.ts";
import type { GateFinding } from "../../health/gate.ts";
import { isEtcdTooOld, pinEtcdHint } from "../../health/is-etcd-too-old.ts";
import type { NodeFacts } from "../../health/observation.ts";
import { atLeast, parseTalosVersion } from "../../talos/images/talos-version.ts";
import { oldestSupported } from "../../talos/releases.ts";
import { parseMachineConfig } from "../../talos/tree/machine-config.ts";
import { findUnreadableParts } from "../../talos/validation/find-new-errors.ts";
import type { Baseline } from "../state/operation-record.ts";

/**
 * Returns an error if the node must not be rolled back.
 * @param config the config that will be on the node's disk. Findings can quote the config, so redact them.
 * @param before the node's state before its upgrade. The config from that time needs no validation.
 */
export async function gateRollback(
  node: Node,
  facts: NodeFacts,
  config: Uint8Array,
  before?: Baseline,
): Promise<readonly GateFinding[]> {
  const { install } = facts;
  const pending = pendingInstall(facts);
  // With a staged upgrade, the rollback only selects the running system again.
  if (pending?.state === "installed") return [];

  if (pending !== undefined) return [refusal(node, `the install of ${pending.version} has an unknown result`)];
  // The node runs the system from before its last install, so the other entry holds that install.
  if (install !== undefined && runsSystem(facts, install.previous)) {
    return [refusal(node, `its other boot entry is ${install.version}, which failed or was rolled back`)];
  }
  return gateConfig(node, facts, config, before);
}

/**
 * Checks that the other boot entry is supported, and can read the config and etcd's data.
 *
 * A Talos that can't read its config never opens its API.
 * See Talos v1.13.9, internal/app/machined/pkg/controllers/{config/acquire,runtime/api_service_config}.go.
 */
async function gateConfig(
  node: Node,
  facts: NodeFacts,
  bytes: Uint8Array,
  before: Baseline | undefined,
): Promise<readonly GateFinding[]> {
  const recordedVersion = previousSystem(facts)?.version;
  const config = parseMachineConfig(new TextDecoder().decode(bytes), { file: `the config of ${node.name}` });
  const version = versionAfterRollback(facts);
  const assumedMinor = version.slice("v".length, -".0".length);
  const entryDescription = recordedVersion === undefined ? `may be Talos ${assumedMinor}` : `is ${recordedVersion}`;

  if (!atLeast(version, oldestSupported)) {
    return [refusal(node, `its other boot entry ${entryDescription}, which talos-chatops doesn't support`)];
  }

  const pinsEtcd = valuesAt(config, "cluster.etcd.image").length > 0;
  if (!pinsEtcd && isEtcdTooOld(version, facts)) {
    const reason = `its other boot entry ${entryDescription}, whose etcd is too old for the data`;
    return [{ ...refusal(node, reason), hint: pinEtcdHint }];
  }

  // The older Talos has run this exact config. The etcd check must come first, because the data may have changed since.
  if (sha256(bytes) === before?.config) return [];

  const errors = await findUnreadableParts(config, { on: version, writtenFor: facts.version });
  if (errors.length === 0) return [];

  return [
    {
      ...refusal(node, `its other boot entry ${entryDescription}, which can't read its config`),
      evidence: errors.map(({ message }) => message),
      hint: `Revert the upgrade in the repository, and run \`sync ${node.name}\`. It changes the config before it downgrades.`,
    },
  ];
}

/** Returns the version that a rollback boots. Without an install record, assumes the previous minor version. */
export function versionAfterRollback(facts: NodeFacts): string {
  if (pendingInstall(facts) !== undefined) return facts.version;
  return previousSystem(facts)?.version ?? `v1.${(parseTalosVersion(facts.version)?.minor ?? 1) - 1}.0`;
}

function refusal({ name }: Node, reason: string): GateFinding {
  const message = `Cannot roll back ${name}: ${reason}`;
  const hint = `Run \`upgrade ${name} --version <version>\` with the version that you need.`;
  return { code: "rollback_unsafe", severity: "error", message, evidence: [], hint, node: name };
}
