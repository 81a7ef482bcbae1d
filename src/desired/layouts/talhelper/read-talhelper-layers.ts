/** Builds one node's config from talconfig.yaml, as `talhelper genconfig` would. */

import { blobId } from "../../../shared/blob-id.ts";
import { type Note, UserError } from "../../../shared/errors.ts";
import { newVariableHint } from "../../../shared/init-hints.ts";
import { once } from "../../../shared/memoize.ts";
import { hasFeature } from "../../../talos/releases.ts";
import { type ConfigNode, scalarAt } from "../../../talos/tree/config-node.ts";
import { hasPlaceholder, placeholder } from "../../../talos/tree/placeholder.ts";
import type { Cluster, Node } from "../../cluster/cluster.ts";
import { nodeSources } from "../../cluster/node-sources.ts";
import type { ConfigLayers } from "../../config/desired-node.ts";
import { nodeVariables } from "../../config/node-variables.ts";
import type { RenderContext } from "../../config/open-render-context.ts";
import { Remarks, refusal } from "../../config/remarks.ts";
import type { DiscoveredNodes } from "../layout.ts";
import { buildConfig, type PatchStep } from "./build-config.ts";
import { readBundle } from "./read-bundle.ts";
import { readNode, type TalhelperNode } from "./read-node.ts";
import { readTalhelperNodes } from "./read-talhelper-nodes.ts";
import { readTalconfig, type Talconfig, talconfigItemsAt } from "./talconfig.ts";
import { traceOrigins } from "./trace-origins.ts";
import { hasMark, type TalhelperEnvironment, type Variable } from "./variables.ts";
import { isUnknown, talosVersion, versionContract } from "./versions.ts";

/** Returns a node's merged config as the base, without patches, because talhelper has its own patching rules. */
export async function readTalhelperLayers(cluster: Cluster, node: Node, context: RenderContext): Promise<ConfigLayers> {
  const { base: file, envFiles, secretsBundle: secretFile } = cluster.config;
  const remarks = new Remarks();
  const shell = await createEnvironment(cluster, node, context);
  const reading = { ...context, shell, remarks, defaultVersion: cluster.talosVersion };
  const talconfig = await readTalconfig({ file, envFiles, secretFile }, reading);

  const entry = await readNode(await findDeclaration(cluster, node, talconfig), talconfig);
  const { bundle } = await readBundle(talconfig);
  const { config, steps } = await buildConfig(entry, bundle, talconfig);
  // This check comes first, because it gives the real cause if `firstError` is about such a document.
  refuseNewerDocuments(steps, talconfig);
  if (remarks.firstError) throw remarks.firstError;

  const { id, text } = entry.schematic;
  const desired = talosVersion(talconfig);
  return {
    base: traceOrigins(config, talconfig),
    patches: [],
    schematic: text === undefined ? undefined : { id, text, file },
    talosVersion: context.runningVersion ?? (isUnknown(desired) ? undefined : desired.text),
    notes: [
      ...remarks.all,
      // A patch without text was generated from talconfig fields. Only the user's own patches get notes.
      ...steps.flatMap(({ patch, notes }) => (patch.text === undefined ? [] : notes)),
      ...listPlaceholders(talconfig),
      ...checkVersion(talconfig),
      ...checkAddress(entry, cluster, node, talconfig),
    ],
  };
}

/** Creates talhelper's environment. It has only the variables in the settings, so a pull request can't read others. */
async function createEnvironment(cluster: Cluster, node: Node, context: RenderContext): Promise<TalhelperEnvironment> {
  const scope = { node: { ...node, schematic: "" }, cluster: { name: cluster.name } };
  // talhelper reads its env files itself, because they can be encrypted.
  const { environment } = await nodeVariables({ ...nodeSources(cluster, node.name), envFiles: [] }, scope, context);

  const variables = new Map<string, Variable>();
  for (const name of cluster.secrets.environment ?? [])
    variables.set(name, { kind: "shell", text: `ref+env://${name}+`, origin: undefined });
  for (const [name, text] of Object.entries(environment))
    variables.set(name, { kind: "plain", text, origin: undefined });

  const referTo: TalhelperEnvironment["referTo"] = (name, place, source) => {
    // Placeholders are never redacted, so use a hash instead of the value.
    const version = source && (source.version ?? blobId(source.text).slice(0, 8));
    if (context.allowsPlaceholders) return placeholder(version ? `${name}/${version}` : name);
    throw refusal(
      place,
      `No env file sets ${name}`,
      `Set it in talenv.yaml or talenv.sops.yaml. To read it from the environment, list it under secrets.environment. ${newVariableHint}`,
    );
  };
  return { variables, referTo };
}

/** Caches the talconfig's nodes. The files are enough as a key, because a render context belongs to one cluster. */
const discovered = new WeakMap<Talconfig["files"], Promise<DiscoveredNodes>>();

async function findDeclaration(
  cluster: Cluster,
  { name }: Node,
  { root, file, files }: Talconfig,
): Promise<ConfigNode> {
  const { nodes, problem } = await once(discovered, files, () => readTalhelperNodes(cluster.config, files, {}));
  const { fileName } = nodeSources(cluster, name);
  const position = nodes.find((node) => node.fileName === fileName)?.position;
  const declaration = talconfigItemsAt(root, "nodes")[position ?? -1];
  if (declaration !== undefined) return declaration;

  const hint = "Add it there, or remove it from the settings.";
  throw problem ?? new UserError(`${file} has no node ${name}`, { code: "node_unknown", hint });
}

function listPlaceholders({ variables }: Talconfig): readonly Note[] {
  const names = [...variables.byName].filter(([, { text }]) => hasPlaceholder(text)).map(([name]) => name);
  if (names.length === 0) return [];

  const message = `No env file sets ${names.join(", ")}. Placeholders are used instead`;
  return [{ code: "layout_gap", severity: "info", message }];
}

function checkVersion(talconfig: Talconfig): readonly Note[] {
  const version = talosVersion(talconfig);
  const location = version.origin;
  if (isUnknown(version)) {
    const message = `talosVersion is unknown, so the configs use the format of Talos ${versionContract(talconfig).text}`;
    return [{ code: "layout_gap", severity: "info", message, location }];
  }
  if (!hasFeature(version.text, "kubernetes-documents")) return [];

  const message =
    "talhelper supports only an alpha of Talos 1.14, so the configs are generated in the 1.13 format, which 1.14 and 1.15 accept";
  return [{ code: "form_outdated", severity: "warning", message, location }];
}

/**
 * Matches the document kinds that replace v1alpha1 fields in configs generated for Talos 1.14.
 * See Talos v1.14.0-rc.1, pkg/machinery/config/contract.go and pkg/machinery/config/generate/init.go.
 */
const newerKind = /\b(Kube(?!Span|StaticPod|\w+Manifest)\w+|Discovery\w+|UnattendedInstall)Config\b/;

/**
 * Throws `layout_unknown` in an offline diff if a patch changes or deletes a document that is new in Talos 1.14.
 *
 * talhelper generates the format of a 1.14 alpha, so the patch may work there but conflict with our 1.13 format.
 */
function refuseNewerDocuments(steps: readonly PatchStep[], talconfig: Talconfig): void {
  const version = talosVersion(talconfig);
  const isOlder = !isUnknown(version) && !hasFeature(version.text, "kubernetes-documents");
  if (isOlder || !talconfig.allowsPlaceholders) return;

  // A patch that failed isn't in `steps`, so its kind can only be found in the error's message.
  const kinds = steps.flatMap(({ patch }) => patch.documents.map((root) => scalarAt(root, "kind")?.text));
  const kind = newerKind.exec([...kinds, talconfig.remarks.firstError?.message].join(" "))?.[0];
  if (kind === undefined) return;

  throw new UserError(`A patch uses ${kind} of Talos 1.14, but configs from a talconfig use the 1.13 format`, {
    code: "layout_unknown",
    location: version.origin,
  });
}

/**
 * Warns if a node is contacted by its hostname because its address is a secret.
 *
 * Throws if the node's name is a generated one, such as `node-1`, which might resolve to another machine.
 */
function checkAddress(entry: TalhelperNode, cluster: Cluster, node: Node, talconfig: Talconfig): readonly Note[] {
  const ipAddress = scalarAt(entry.declaration, "ipAddress");
  const isContactedByName = node.address === nodeSources(cluster, node.name).fileName;
  if (talconfig.allowsPlaceholders || !isContactedByName || !ipAddress || !hasMark(ipAddress.text)) return [];

  const hasGeneratedName = node.address !== entry.host;
  if (hasGeneratedName)
    throw refusal(ipAddress, `The address of ${node.name} is a secret`, "Set the node's address in the settings.");

  const message = `The ipAddress of ${node.name} is a secret, so the node is contacted by its name`;
  const hint = "If the name doesn't resolve, set the node's address in the settings.";
  return [{ code: "address_secret", severity: "warning", message, hint, location: ipAddress.origin }];
}
