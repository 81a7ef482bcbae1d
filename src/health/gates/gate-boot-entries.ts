/**
 * The gates that keep a working Talos on a node's disk. An installer keeps only one of the boot entries.
 * See Talos v1.15.0, internal/app/machined/pkg/runtime/v1alpha1/bootloader/sdboot/sdboot.go.
 *
 * An install is *pending* if it is on the disk, but the node hasn't booted it. Work that has a `target` version but
 * doesn't disrupt the node is `upgrade --stage`, which leaves such an install.
 */

import {
  describePending,
  type InstallRecord,
  isStaged,
  pendingInstall,
  runsSystem,
} from "../../diff/install-record.ts";
import type { Problem } from "../../shared/errors.ts";
import { parseImageReference } from "../../talos/images/image-reference.ts";
import type { GateFinding } from "../gate.ts";
import type { NodeIntent, OperationIntent } from "../intent.ts";
import { runsTarget } from "../node-state.ts";
import type { NodeFacts } from "../observation.ts";
import { requireConsent } from "../require-consent.ts";

/** Checks that the work keeps a working boot entry, and warns if its reboot starts a pending install. */
export function gateBootEntries(
  facts: NodeFacts,
  planned: NodeIntent,
  intent: OperationIntent,
): readonly GateFinding[] {
  const { node, disrupts, target } = planned;
  const pending = pendingInstall(facts);
  if (pending === undefined) {
    return [
      ...gateMetaKeys(facts, planned),
      ...gateStagingBeforeReady(facts, planned),
      ...gateFallbackLoss(facts, planned, intent),
    ];
  }

  const message = describePending(node.name, pending);
  const finding = { code: "staged_upgrade", message, evidence: [], node: node.name } as const;
  const stagesAnotherImage = target !== undefined && !disrupts && !isStaged(facts, target);
  if (stagesAnotherImage) {
    const hint = "Run `<command> without --stage`. It reboots the node before it installs again.";
    const loss = `A second install can delete the running ${facts.version}`;
    return [{ ...finding, severity: "error", message: `${message}. ${loss}`, hint }];
  }

  const fallbackLoss = gatePendingFallback(facts, planned, intent);
  if (fallbackLoss.length > 0) return fallbackLoss;

  const startsPending = target === undefined && disrupts && !intent.traits.choosesBootEntry;
  if (!startsPending) return [];

  const hint = `Run \`sync ${node.name}\` first. The sync boots and checks the installed version, or discards it if the repository has a different version.`;
  return [{ ...finding, severity: "warning", hint }];
}

/** Requires consent if the node's pending install may boot without a fallback because of this work. */
export function gatePendingFallback(
  facts: NodeFacts,
  planned: NodeIntent,
  { consents }: OperationIntent,
): readonly GateFinding[] {
  const pending = pendingInstall(facts);
  const problem = pending && describeFallbackLoss(pending, planned);
  if (problem === undefined) return [];

  const finding = { ...problem, code: "fallback_lost", evidence: [], node: planned.node.name } as const;
  return [requireConsent("lose-fallback", finding, consents)];
}

/** Says why a pending install may boot without a fallback. An installer selects its entry before it sets one. */
function describeFallbackLoss(
  { version, risk }: InstallRecord,
  { node: { name }, disrupts, writesMeta }: NodeIntent,
): Problem | undefined {
  if (writesMeta) {
    const message = `Changing the encryption of STATE on ${name} erases the fallback of its upgrade to ${version}`;
    return { message, hint: "Finish or discard that upgrade first." };
  }
  if (!disrupts || risk === undefined) return undefined;

  const cause = risk === "failed" ? "failed" : "has a result that can't be read from Kubernetes";
  return { message: `The install of ${version} on ${name} ${cause}, so its next boot may start it without a fallback` };
}

function gateMetaKeys(facts: NodeFacts, { node, target }: NodeIntent): readonly GateFinding[] {
  if (!facts.isMetaFull || target === undefined || runsTarget(facts, target)) return [];

  const message = `Cannot record an install on ${node.name}: the META keys 0x0c to 0x0e are all in use`;
  const hint = "List them with `talosctl get meta`, and delete one that no tool needs.";
  return [{ code: "meta_full", severity: "error", message, evidence: [], hint, node: node.name }];
}

/**
 * Refuses to stage an upgrade on a node that isn't ready.
 *
 * When a node first becomes ready after a boot, Talos removes the fallback that the staged upgrade needs.
 * See Talos v1.13.9, internal/app/machined/pkg/controllers/runtime/drop_upgrade_fallback.go.
 */
function gateStagingBeforeReady(facts: NodeFacts, { node, disrupts, target }: NodeIntent): readonly GateFinding[] {
  const stages = target !== undefined && !disrupts && !runsTarget(facts, target);
  if (!stages || (facts.ready && facts.stage === "running")) return [];

  const message = `Cannot stage an upgrade on ${node.name} before it is ready`;
  const hint = "Wait for it, or run `<command> without --stage`.";
  return [{ code: "node_not_ready", severity: "error", message, evidence: [], hint, node: node.name }];
}

/**
 * Requires consent for a new Talos on a node that still has the fallback of its last upgrade.
 *
 * Until that upgrade has been ready once, only the other entry is known to work, and the installer deletes it. And if
 * the node becomes ready after the install, Talos removes the new fallback along with the old one.
 */
function gateFallbackLoss(facts: NodeFacts, { node, target }: NodeIntent, { consents }: OperationIntent) {
  if (target?.image === undefined || !facts.fallbackPending || facts.ready) return [];

  const previous = facts.install?.previous;
  const next = { version: parseImageReference(target.image)?.tag ?? "", schematicId: target.schematicId };
  const reinstallsPrevious = previous !== undefined && runsSystem(next, previous);
  const alreadyRunsNext = runsSystem(facts, next);
  if (reinstallsPrevious || alreadyRunsNext) return [];

  const finding = {
    code: "fallback_lost",
    message: `${node.name} hasn't been ready since its last upgrade, so another install can leave it without a working Talos to fall back to`,
    evidence: [],
    hint: previous && runsSystem(facts, previous) ? "Repair the node first." : `Run \`rollback ${node.name}\` first.`,
    node: node.name,
  } as const;
  return [requireConsent("lose-fallback", finding, consents)];
}
