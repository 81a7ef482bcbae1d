/** A Talos machine configuration: the v1alpha1 root document and any number of typed documents. */

import { UserError } from "../../shared/errors.ts";
import type { ConfigNode, MapNode, Origin } from "./config-node.ts";
import { scalarAt } from "./config-node.ts";
import { encodeYaml } from "./encode-yaml.ts";
import { parseInSections } from "./parse-in-sections.ts";
import { type ParseOptions, parseYaml } from "./parse-yaml.ts";
import { Secret } from "./secret.ts";

/** Identifies a document within a config. All fields are undefined for the root document. */
export interface DocumentId {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly name?: string;
}

export interface ConfigDocument {
  readonly id: DocumentId;
  readonly root: MapNode;
  readonly origin?: Origin;
}

export interface MachineConfig {
  readonly documents: readonly ConfigDocument[];
}

/** Names a document: `v1alpha1` for the root document, otherwise like `VolumeConfig EPHEMERAL`. */
export function formatDocumentId(id: DocumentId): string {
  if (id.kind === undefined) return "v1alpha1";
  return id.name === undefined ? id.kind : `${id.kind} ${id.name}`;
}

/**
 * Builds a map key from a document's id. Talos treats documents with the same key as one.
 * See Talos v1.13.9, pkg/machinery/config/container/container.go.
 */
export function documentKey(id: DocumentId): string {
  return JSON.stringify([id.apiVersion ?? "", id.kind ?? "", id.name ?? ""]);
}

/** Like `documentKey`, but with a secret name resolved, as the node sees it. The result can contain that secret. */
export function resolvedKey({ id, root }: ConfigDocument): string {
  const name = scalarAt(root, "name")?.value;
  return documentKey(name instanceof Secret ? { ...id, name: name.reveal() } : id);
}

/** Finds the v1alpha1 document, which has no kind. */
export function rootDocument(config: MachineConfig): ConfigDocument | undefined {
  return config.documents.find((document) => document.id.kind === undefined);
}

/** Returns the content of the `UnattendedInstallConfig` document, if the config has one. */
export function findUnattendedInstall(config: MachineConfig): MapNode | undefined {
  return config.documents.find(({ id }) => id.kind === "UnattendedInstallConfig")?.root;
}

/**
 * Parses a machine config into its documents. It doesn't validate their fields.
 * @throws UserError `config_invalid` for invalid YAML, or a document that is a duplicate or isn't a map.
 */
export function parseMachineConfig(text: string, options: ParseOptions): MachineConfig {
  return toMachineConfig(parseYaml(text, options), options.file);
}

/** Like `parseMachineConfig`, but faster for one of many similar configs, such as those that the nodes run. */
export function parseSimilarConfig(text: string, file: string): MachineConfig {
  return toMachineConfig(parseInSections(text, file), file);
}

function toMachineConfig(trees: readonly ConfigNode[], file: string): MachineConfig {
  const documents = trees.map((node) => {
    if (node.kind === "map") return toDocument(node);
    throw new UserError(`Cannot read ${file}: a document must be a map, found a ${node.kind}`, {
      code: "config_invalid",
      location: node.origin ?? { file },
    });
  });

  refuseDuplicates(documents, file);
  return { documents };
}

/** Wraps a map as a document, with the id and origin of that map. */
export function toDocument(root: MapNode): ConfigDocument {
  return { id: documentId(root), root, origin: root.origin };
}

/** Reads a document's apiVersion, kind and name. The id is empty if there is no kind. */
export function documentId(root: MapNode): DocumentId {
  const [apiVersion, kind, name] = ["apiVersion", "kind", "name"].map((key) => scalarAt(root, key)?.text);
  if (kind === undefined) return {};
  return { apiVersion, kind, name };
}

function refuseDuplicates(documents: readonly ConfigDocument[], file: string): void {
  const seen = new Set<string>();
  for (const document of documents) {
    const key = documentKey(document.id);
    if (seen.has(key)) {
      throw new UserError(`Cannot read ${file}: it has two documents ${formatDocumentId(document.id)}`, {
        code: "config_invalid",
        location: document.origin ?? { file },
        hint: "Merge the two documents, or give them different names.",
      });
    }
    seen.add(key);
  }
}

/**
 * Writes a config as YAML, with the root document first.
 *
 * With `reveal`, the text contains secrets. It may go to a node, but never into a report.
 */
export function encodeMachineConfig(
  config: MachineConfig,
  { secrets }: { readonly secrets: "reveal" | "redact" },
): string {
  const secret = (value: Secret) => (secrets === "reveal" ? value.reveal() : value.toString());
  return rootFirst(config.documents)
    .map((document) => encodeYaml(document.root, { secret }))
    .join("---\n");
}

/** Moves the root document to the front, and keeps the order of the others. */
export function rootFirst(documents: Iterable<ConfigDocument>): readonly ConfigDocument[] {
  const all = [...documents];
  const roots = all.filter(({ id }) => id.kind === undefined);
  const typed = all.filter(({ id }) => id.kind !== undefined);
  return [...roots, ...typed];
}
