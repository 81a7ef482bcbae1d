/** Handles secrets that are written differently in two revisions, although their values may be the same. */

import type { Note } from "../../shared/errors.ts";
import { mapScalars, type ScalarNode } from "../../talos/tree/config-node.ts";
import { type ConfigDocument, documentId, documentKey, type MachineConfig } from "../../talos/tree/machine-config.ts";
import { isStandIn } from "../../talos/tree/placeholder.ts";
import { compareConfigs, formatChangePath } from "../compare-configs.ts";

export interface ComparedSecrets {
  /** The base config, with the head's text for each secret that shouldn't appear as changed in the diff. */
  readonly base: MachineConfig;
  readonly notes: readonly Note[];
}

/** A scalar that exists in both revisions, with different text. */
interface Rewrite {
  readonly field: string;
  readonly before: ScalarNode;
  readonly after: ScalarNode;
}

/** The minimum number of changed secrets that indicates a bundle. Fewer come from a patch that overrides it. */
const minInBundle = 4;

// An encrypted value is a reference here: `ref+sops://<file>?version=<hash of the ciphertext>#/<key>+`.
const sopsReference = /ref\+sops:\/\/[\w./%-]+\?version=\w+/;
const ciphertextHash = /\?version=\w+/g;
const sopsFile = /(?<=ref\+sops:\/\/)[\w./%-]+(?=\?version=)/g;

/**
 * Hides the secret changes caused by moving a SOPS file, or by adding or removing a secrets bundle.
 * The bundle's many changes are replaced with a single note.
 */
export function compareSecrets(head: MachineConfig, base: MachineConfig): ComparedSecrets {
  const rewrites = listRewrites(head, withIdsOf(head, base));
  const edited = rewrites.filter((rewrite) => differsOnlyIn(ciphertextHash, rewrite));
  const moved = rewrites.filter((rewrite) => differsOnlyIn(sopsFile, rewrite));
  // A stand-in takes the place of a secret in a revision that has no readable secrets bundle.
  const standIns = rewrites.filter(({ before, after }) => isStandIn(before.text) !== isStandIn(after.text));
  const inBundle = standIns.length < minInBundle ? [] : standIns;

  return {
    base: applyRewrites(base, [...moved, ...inBundle]),
    notes: [...describeEdited(edited), ...describeBundle(inBundle)],
  };
}

/** Gives base documents the head's id if their encrypted names differ only in the ciphertext. */
function withIdsOf(head: MachineConfig, { documents }: MachineConfig): MachineConfig {
  const keyOf = ({ id }: ConfigDocument) => documentKey(id).replace(ciphertextHash, "");
  const ids = new Map(head.documents.map((document) => [keyOf(document), document.id]));
  return { documents: documents.map((document) => ({ ...document, id: ids.get(keyOf(document)) ?? document.id })) };
}

function listRewrites(head: MachineConfig, base: MachineConfig): readonly Rewrite[] {
  return compareConfigs(head, base).flatMap(({ id, changes }) =>
    changes.flatMap(({ path, live, desired }) => {
      if (live?.kind !== "scalar" || desired?.kind !== "scalar") return [];
      return [{ field: formatChangePath(id, path), before: live, after: desired }];
    }),
  );
}

function differsOnlyIn(part: RegExp, { before, after }: Rewrite): boolean {
  return sopsReference.test(after.text) && before.text.replace(part, "") === after.text.replace(part, "");
}

function applyRewrites({ documents }: MachineConfig, rewrites: readonly Rewrite[]): MachineConfig {
  const byText = new Map(rewrites.map(({ before, after }) => [before.text, after]));
  const rewrite = (document: ConfigDocument) => {
    const root = mapScalars(document.root, (node) => byText.get(node.text) ?? node);
    // A document's name can be one of the rewritten secrets, and is part of its id.
    return { ...document, root, id: byText.has(document.id.name ?? "") ? documentId(root) : document.id };
  };
  return { documents: documents.map(rewrite) };
}

/** Returns a note if exactly one encrypted value changed. If several changed, the diff already lists them. */
function describeEdited([only, another]: readonly Rewrite[]): readonly Note[] {
  if (only === undefined || another !== undefined) return [];

  const message = `The encrypted value of ${only.field} changes`;
  return [{ code: "secret_edited", severity: "info", message, location: only.after.origin }];
}

function describeBundle([first]: readonly Rewrite[]): readonly Note[] {
  if (first === undefined) return [];

  const isAdded = isStandIn(first.before.text);
  return [
    {
      code: "secrets_bundle_moved",
      severity: "warning",
      message: isAdded ? "The secrets bundle is now in Git" : "The secrets bundle is no longer readable in Git",
      hint: "This diff can't tell whether the cluster's keys stay the same.",
      location: isAdded && first.after.origin ? { file: first.after.origin.file } : undefined,
    },
  ];
}
