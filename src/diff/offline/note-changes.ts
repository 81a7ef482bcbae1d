/** Creates the notes of an offline diff. They don't mention our commands, because the reader may only use the diff. */

import type { DesiredNode } from "../../desired/config/desired-node.ts";
import type { Note } from "../../shared/errors.ts";
import type { Trigger } from "../../talos/changes/delay-rules.ts";
import { isSchematicId, isSecureBootInstaller, parseImageReference } from "../../talos/images/image-reference.ts";
import { parseTalosVersion } from "../../talos/images/talos-version.ts";
import { formatDocumentId } from "../../talos/tree/machine-config.ts";
import { checkImageChange } from "../compare-images.ts";
import { changeText, compareKubernetes, componentsOf } from "../compare-kubernetes.ts";
import { type Danger, explainDangers } from "../dangers/danger.ts";
import { findDesiredDangers, type Risks } from "../dangers/find-dangers.ts";
import { explainGrant } from "../dangers/find-grants.ts";
import { describeForms } from "../describe-forms.ts";
import { describeInactive } from "../describe-inactive.ts";
import { noteGrants } from "../files/note-grants.ts";
import { readTalosFile } from "../files/read-talos-file.ts";
import { explainReboot } from "../forecast-reboot.ts";
import type { DocumentDiff } from "../node-diff.ts";
import { asOfflineWarning, checkKubernetesStep } from "../note-version-change.ts";
import { changesKernelArguments, talosVersionOf } from "./compare-desired-images.ts";

/**
 * Drops the warnings that the base also has, and the note about secret addresses, as no node is contacted offline.
 *
 * Warnings are compared by message. Keep file names in `location`, or renaming a file makes its warnings look new.
 */
export function withoutOldWarnings(notes: readonly Note[], old: readonly Note[]): readonly Note[] {
  return notes.filter((note) => note.code !== "address_secret" && !isOldWarning(note, old));
}

/**
 * Checks whether `old` has the same warning. `talos_newer` (Talos is too new for us to check its config) never counts
 * as old, because it applies to each new change.
 */
export function isOldWarning({ code, severity, message }: Note, old: readonly Note[]): boolean {
  return severity === "warning" && code !== "talos_newer" && old.some((note) => note.message === message);
}

/** Returns the notes about a node's change from base to head, including its dangers, grants and version changes. */
export function noteChanges(head: DesiredNode, base: DesiredNode, documents: readonly DocumentDiff[]): readonly Note[] {
  const baseVersion = talosVersionOf(base) ?? "";
  const { dangers, grants, releaseNotes } = findRisks(head, base, baseVersion);
  const explainedTriggers = listExplained(head, base, dangers);
  const unexplainedDocuments = documents.filter((document) => !isEndangeredVolume(document, dangers));

  return [
    ...grants.map(explainGrant),
    ...noteSchematicFile(head, base),
    ...describeForms({ desired: head.config, live: base.config }, documents, talosVersionOf(head)),
    ...explainReboot(documents, baseVersion),
    ...describeInactive(unexplainedDocuments, {
      role: head.node.role,
      version: baseVersion,
      planned: explainedTriggers,
      isOffline: true,
    }),
    ...explainDangers(dangers),
    ...noteTalos(head, base, baseVersion),
    ...releaseNotes,
    ...noteKubernetes(head, base),
  ];
}

function findRisks(head: DesiredNode, base: DesiredNode, version: string): Risks {
  const { platform, schematic: schematicId } = parseImageReference(base.image ?? "")?.installer ?? {};
  const { config, node, schematic } = base;
  const current = { version, platform, schematicId, schematic: schematic?.text, config, hostname: node.name };
  const { dangers, ...others } = findDesiredDangers(head, current, { config: true, image: head.image !== base.image });

  // A role change always changes the keys, and is already reported as a separate danger.
  const keepsRole = head.node.role === node.role;
  return { dangers: dangers.filter(({ rule }) => keepsRole || rule.consent !== "keys"), ...others };
}

/**
 * Notes the access that a changed schematic file grants, unless the install image has the file's id.
 * Such a file can still reach the node, because the user's scripts may compute the id at upgrade time.
 */
function noteSchematicFile({ schematic, image = "" }: DesiredNode, base: DesiredNode): readonly Note[] {
  if (schematic === undefined || schematic.id === base.schematic?.id) return [];
  if (isSchematicId(schematic.id) && parseImageReference(image)?.installer?.schematic === schematic.id) return [];

  const read = (text = "") => readTalosFile(schematic.file, text);
  return noteGrants(read(schematic.text), read(base.schematic?.text));
}

/** Lists the events that changes can wait for without a "not yet active" note, as a danger or upgrade covers them. */
function listExplained(head: DesiredNode, base: DesiredNode, dangers: readonly Danger[]): readonly Trigger[] {
  const explained: Trigger[] = [];
  if (head.image !== base.image) explained.push("upgrade");
  if (changesKernelArguments(head, base)) explained.push("schematic");
  if (dangers.some(({ rule }) => rule.waitsFor === "first-install")) explained.push("first-install");
  return explained;
}

/** Checks whether a danger already explains that Talos won't change this existing data volume. */
function isEndangeredVolume({ id }: DocumentDiff, dangers: readonly Danger[]): boolean {
  return dangers.some(({ rule, place }) => rule.waitsFor === "new-volume" && place === formatDocumentId(id));
}

function noteTalos(head: DesiredNode, { image = "" }: DesiredNode, version: string): readonly Note[] {
  if (parseTalosVersion(version) === undefined) return [];
  if (talosVersionOf(head) === undefined) {
    const hint = "The repository no longer specifies a readable version. Check which version your tool uses.";
    return [{ code: "talos_change", severity: "info", message: `Talos ${version.replace(/^v/, "")} → unknown`, hint }];
  }

  const current = { version, secureBoot: isSecureBootInstaller(image) === true };
  return checkImageChange(head, current, { isOffline: true }).map(asOfflineWarning);
}

function noteKubernetes(head: DesiredNode, base: DesiredNode): readonly Note[] {
  const changes = compareKubernetes(head, base.config).filter(({ live }) => live !== undefined);

  return [...Map.groupBy(changes, changeText)].flatMap(([message, alike]): readonly Note[] => {
    const isPartial = alike.length < componentsOf(head).length;
    const hint = isPartial ? `Only for ${alike.map(({ component }) => component).join(", ")}.` : undefined;
    const { live, desired, origin: location } = alike[0] ?? {};
    const subject = { kind: "version", product: "Kubernetes", to: desired } as const;
    return [
      { code: "kubernetes_change", severity: "info", message, hint, location, subject },
      ...checkKubernetesStep(live, desired, location),
    ];
  });
}
