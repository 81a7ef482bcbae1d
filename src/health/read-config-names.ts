/** Reads the hostnames, addresses and object names that machine configs give to things in the cluster. */

import { ignoreUserError } from "../shared/errors.ts";
import { isIpAddress } from "../talos/fields/ip-address.ts";
import { type ConfigNode, childrenOf, itemsAt, nodeAt, scalarAt } from "../talos/tree/config-node.ts";
import type { MachineConfig } from "../talos/tree/machine-config.ts";
import { parseYaml } from "../talos/tree/parse-yaml.ts";

interface ConfigNames {
  readonly hostnames: ReadonlySet<string>;
  /** Addresses, and the names of static pods. */
  readonly others: ReadonlySet<string>;
  /** The text of each YAML document in the inline manifests, so that the parser's limits apply to one at a time. */
  readonly manifests: ReadonlySet<string>;
}

const addressKeys = new Set(["ip", "address", "addresses", "endpoint"]);

/** Reads the names of all configs together. An undefined config adds nothing. */
export function readConfigNames(configs: readonly (MachineConfig | undefined)[]): ConfigNames {
  const fields = listFields(configs);
  const textsOf = (isWanted: (key: string, text: string) => boolean) =>
    fields.flatMap(([key, node]) =>
      node.kind === "scalar" && node.value !== null && isWanted(key, node.text) ? node.text : [],
    );

  // The name of a virtual IP's document is its address.
  const addresses = textsOf((key, text) => addressKeys.has(key) || (key === "name" && isIpAddress(text)));
  const pods = fields.flatMap(([key, node]) => (key === "metadata" ? namesInMetadata(node) : []));
  const inline = fields.flatMap(([key, node]) =>
    key === "inlineManifests" ? (scalarAt(node, "contents")?.text ?? []) : [],
  );
  const manifests = new Set([...inline, ...textsOf((key) => key === "manifest")]);
  return {
    hostnames: new Set(textsOf((key) => key === "hostname")),
    others: new Set([...addresses.map(hostOf), ...pods]),
    manifests: new Set([...manifests].flatMap((text) => text.split(/^---(?=\s|$)/m))),
  };
}

/** Lists all values with their nearest key. A map or list that several nodes share is only listed once. */
function listFields(configs: readonly (MachineConfig | undefined)[]): readonly (readonly [string, ConfigNode])[] {
  const fields: [string, ConfigNode][] = [];
  const visited = new Set<ConfigNode>();
  const visit = (node: ConfigNode, key: string): void => {
    if (node.kind !== "scalar" && visited.has(node)) return;
    visited.add(node);
    fields.push([key, node]);
    for (const [step, child] of childrenOf(node)) visit(child, typeof step === "string" ? step : key);
  };

  for (const { root } of configs.flatMap((config) => config?.documents ?? [])) visit(root, "");
  return fields;
}

function namesInMetadata(metadata: ConfigNode | undefined): readonly string[] {
  return ["name", "namespace"].flatMap((key) => scalarAt(metadata, key)?.text ?? []);
}

/**
 * Lists the names and namespaces in a manifest.
 *
 * @returns undefined if the manifest can't be parsed, or has something other than an object, such as a reference
 */
export function listObjectNames(manifest: string): readonly string[] | undefined {
  try {
    const documents = parseYaml(manifest, { file: "an inline manifest", numbersDuplicates: true });
    const objects = documents.flatMap((document) => [document, ...itemsAt(document, "items")]);
    if (objects.some(({ kind }) => kind !== "map")) return undefined;
    return objects.flatMap((object) => namesInMetadata(nodeAt(object, "metadata")));
  } catch (error) {
    return ignoreUserError(error);
  }
}

/** Returns the host of `https://k8s.lan:6443` or `192.0.2.1/24`, and any other text as it is. */
function hostOf(text: string): string {
  return text.startsWith("https://") ? (URL.parse(text)?.hostname ?? text) : text.replace(/\/\d+$/, "");
}
