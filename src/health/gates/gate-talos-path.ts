import { isRevert, talosChanges } from "../../diff/changed-values.ts";
import { pendingInstall, revertsUpgrade } from "../../diff/install-record.ts";
import { releaseOf } from "../../talos/images/talos-version.ts";
import { checkVersionPath, revertHint } from "../../talos/validation/version-path.ts";
import type { GateFinding } from "../gate.ts";
import type { OperationIntent } from "../intent.ts";
import { isEtcdTooOld, pinEtcdHint } from "../is-etcd-too-old.ts";
import type { NodeFacts, ObservedNode } from "../observation.ts";
import { requireConsent } from "../require-consent.ts";

/**
 * Checks the upgrade path from the node's Talos version to `version`.
 *
 * A downgrade needs consent, because Git may simply be behind the node. There are two exceptions, `isDowngradeUnderWay`
 * and `undoesLastUpgrade`. Neither applies if the older Talos' etcd can't read the data.
 */
export function gateTalosPath(
  name: string,
  facts: NodeFacts,
  version: string,
  intent: OperationIntent,
  nodes: readonly ObservedNode[],
): readonly GateFinding[] {
  const running = facts.version;
  if (running === version) return [];

  const evidence = [`${name}: ${running} → ${version}`];
  return checkVersionPath(running, version).map(({ code, message, hint = "" }) => {
    const finding = { code: "version_path", message: `${name}: ${message}`, evidence, node: name } as const;
    if (code !== "version_downgrade") return { ...finding, severity: "error", hint };

    if (isEtcdTooOld(version, facts)) {
      const danger = `${finding.message}, and its default etcd is too old for the data`;
      return requireConsent("downgrade", { ...finding, message: danger, hint: pinEtcdHint }, intent.consents);
    }

    if (isDowngradeUnderWay(facts, version, intent)) return { ...finding, severity: "warning" };
    if (undoesLastUpgrade(facts, version, intent, nodes)) return { ...finding, severity: "warning", hint: revertHint };

    const advice =
      `If the repository is behind the node, commit the running version, ${running}. ` +
      "Before a downgrade, check that the older version supports every field of the live config.";
    return requireConsent("downgrade", { ...finding, hint: advice }, intent.consents);
  });
}

/**
 * Checks whether an earlier run has begun this downgrade, and so has passed the gate already.
 * That run may have replaced the install record that `undoesLastUpgrade` needs.
 */
function isDowngradeUnderWay(facts: NodeFacts, version: string, { unfinishedRevert = [] }: OperationIntent): boolean {
  if (isRelease(pendingInstall(facts), version)) return true;

  const [versionChange] = talosChanges(facts, { version });
  return isRevert(versionChange, unfinishedRevert);
}

/**
 * Checks whether the node returns to the version before its last upgrade, and that upgrade came from Git or has failed.
 * For example, a sync upgraded m01 from v1.13.8 to v1.13.9, and the commit is reverted.
 */
function undoesLastUpgrade(facts: NodeFacts, version: string, intent: OperationIntent, nodes: readonly ObservedNode[]) {
  if (revertsUpgrade(facts, version)) return true; // The upgrade came from Git.
  if (!isRelease(facts.install?.previous, version)) return false;

  const isInstallUnfinished = facts.install?.state === "started";
  const upgrade = { from: version, to: facts.version };
  return isInstallUnfinished || nodes.some((observed) => showsFailedUpgrade(observed, upgrade, intent));
}

/** Checks whether the node needs a repair after the upgrade between these versions, or was rolled back from it. */
function showsFailedUpgrade(
  { node, reading }: ObservedNode,
  { from, to }: { readonly from: string; readonly to: string },
  { repairs }: OperationIntent,
): boolean {
  if (reading.kind !== "read") return false;
  const { facts } = reading;
  const { install } = facts;

  if (isRelease(facts, to)) return repairs?.includes(node.name) === true && isRelease(install?.previous, from);

  // The node's last install is either the upgrade itself or its rollback. A pending install hasn't been booted yet.
  const hasTried = isRelease(install, to) || isRelease(install?.previous, to);
  return isRelease(facts, from) && hasTried && pendingInstall(facts) === undefined;
}

function isRelease(system: { readonly version: string } | undefined, version: string): boolean {
  return system !== undefined && releaseOf(system.version) === releaseOf(version);
}
