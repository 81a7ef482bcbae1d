import type { Note } from "../../shared/errors.ts";
import { minorsBetween } from "../images/talos-version.ts";
import type { ConfigPath } from "../tree/config-node.ts";
import { type DocumentId, formatDocumentId, type MachineConfig } from "../tree/machine-config.ts";
import type { ConfigValue } from "./config-value.ts";
import { type ValidationContext, validateConfig } from "./validate-config.ts";

/** Returns the errors that a config has on the Talos version `on`, but not on the version `writtenFor`. */
export async function findNewErrors(
  config: MachineConfig,
  versions: { readonly on: string; readonly writtenFor: string },
): Promise<readonly Note[]> {
  const errorsOn = async (talosVersion: string) =>
    (await validateConfig(config, { talosVersion })).filter(({ severity }) => severity === "error");

  // Some messages name the version.
  const existingMessages = (await errorsOn(versions.writtenFor)).map(({ message }) =>
    message.replaceAll(versions.writtenFor, versions.on),
  );
  return (await errorsOn(versions.on)).filter(({ message }) => !existingMessages.includes(message));
}

/**
 * Lists the problems that may keep the older Talos version `on` from loading a config, and therefore from booting.
 *
 * Unknown names are included if the minor versions differ, because the newer version may have introduced them.
 */
export async function findUnreadableParts(
  config: MachineConfig,
  versions: { readonly on: string; readonly writtenFor: string },
): Promise<readonly Note[]> {
  const isSameMinor = minorsBetween(versions.on, versions.writtenFor) === 0;
  const unknown = isSameMinor ? [] : await findUnknownNames(config, { talosVersion: versions.on });
  return [...(await findNewErrors(config, versions)), ...unknown];
}

interface ChangedDocument {
  readonly id: DocumentId;
  readonly changes: readonly { readonly kind: string; readonly path: ConfigPath }[];
}

/**
 * Returns a predicate that matches the live values which a diff replaces, for use as `ValidationContext.ignores`.
 *
 * Callers tolerate a finding if the live config has it too, since Talos has accepted that config. Findings don't quote
 * values, so one invalid value would excuse another at the same path. Ignoring the replaced live values prevents this.
 * It also keeps a matching finding from confirming a pull request's guess at a document's name.
 */
export function replacedBy(documents: readonly ChangedDocument[]): (value: ConfigValue) => boolean {
  return ({ document, path, field }) => {
    const isUnknownKey = field === undefined;
    const changes = documents
      .filter(({ id }) => formatDocumentId(id) === formatDocumentId(document.id))
      .flatMap(({ changes }) => changes);

    return changes.some((change) => {
      // Talos has already accepted an unknown key if only its value changes.
      if (isUnknownKey && change.kind === "changed") return false;
      const isAtOrBelowChange = change.path.every((step, index) => step === path[index]);
      return isAtOrBelowChange;
    });
  };
}

/** Checks whether a config adds a kind, key or value that only a Talos newer than the table may know. */
export async function addsUnknownNames(
  config: MachineConfig,
  live: MachineConfig,
  talosVersion: string,
  documents: readonly ChangedDocument[],
) {
  const names = await findUnknownNames(config, { talosVersion });
  if (names.length === 0) return false;

  const accepted = await findUnknownNames(live, { talosVersion, ignores: replacedBy(documents) });
  return names.some((name) => !accepted.some(({ message }) => message === name.message));
}

/** Lists the kinds, keys and values that our tables lack, but that are only warnings because Talos may be newer. */
async function findUnknownNames(config: MachineConfig, context: ValidationContext): Promise<readonly Note[]> {
  const notes = await validateConfig(config, context);
  return notes.filter(({ severity, code }) => severity === "warning" && unknownCodes.includes(code));
}

const unknownCodes = ["document_kind_unknown", "key_unknown", "value_invalid"];
