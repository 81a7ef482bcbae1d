/** Applies the storage rule to `restore`, which has no Kubernetes API to ask. */

import type { MachineProbe } from "../../health/bare-machine.ts";
import type { GateFinding } from "../../health/gate.ts";
import type { Consents } from "../../health/intent.ts";
import { storageSystems } from "../../health/operators/table.ts";
import type { Abortable } from "../../health/probes.ts";
import { requireConsent } from "../../health/require-consent.ts";
import { isIn } from "../../health/storage/ask-storage.ts";
import { UserError } from "../../shared/errors.ts";
import type { PlannedWipe } from "../engine/planning/plan-wipe.ts";

/**
 * Requires consent for each node whose wipe erases copies of replicated data, or whose folders can't be listed.
 * Only Kubernetes knows which copies are current, so any of them may be the last healthy one.
 */
export async function gateWipedCopies(
  wipes: readonly PlannedWipe[],
  machines: MachineProbe,
  { consents, signal }: Abortable & { readonly consents: Pick<Consents, "allow"> },
): Promise<readonly GateFinding[]> {
  const ofEphemeral = wipes.filter(({ partitions }) => partitions.includes("EPHEMERAL"));
  const findings = await Promise.all(ofEphemeral.map((wipe) => findCopies(wipe, machines, { signal })));
  return findings.flat().map((finding) => requireConsent("last-copy", finding, consents));
}

async function findCopies(
  { node, keptFolders }: PlannedWipe,
  machines: MachineProbe,
  abortable: Abortable,
): Promise<readonly Omit<GateFinding, "severity">[]> {
  try {
    const folders = (await machines.folders(node, abortable)).filter((folder) => !isIn(keptFolders, { folder }));
    return storageSystems.flatMap(({ name, copyFolder }) => {
      const evidence = folders.filter((folder) => copyFolder?.test(folder)).toSorted();
      const message = `The wipe of ${node.name} erases data of ${name}, which may be its last healthy copy`;
      const hint = "Copy these folders with `talosctl copy` first, unless you have backups of the volumes.";
      return evidence.length === 0 ? [] : { code: "storage_needs_node", message, evidence, hint, node: node.name };
    });
  } catch (error) {
    if (!(error instanceof UserError)) throw error;

    const message = `Cannot tell whether the wipe of ${node.name} erases replicated data`;
    return [{ code: "storage_unreadable", message, evidence: [error.message], hint: error.hint, node: node.name }];
  }
}
