/** Reads each node's role and address from its patches, unless the settings have them. */

import pMap from "p-map";
import { ignoreUserError, UserError } from "../../shared/errors.ts";
import { movedFileHint } from "../../shared/init-hints.ts";
import { isIpAddress } from "../../talos/fields/ip-address.ts";
import type { Role } from "../../talos/role.ts";
import { roleOfType } from "../../talos/role.ts";
import { type ConfigNode, scalarAt } from "../../talos/tree/config-node.ts";
import { parseYaml } from "../../talos/tree/parse-yaml.ts";
import { placeholder } from "../../talos/tree/placeholder.ts";
import type { Cluster, Node, NodeEntry } from "../cluster/cluster.ts";
import { layerPath, nodeSources } from "../cluster/node-sources.ts";
import { findAddress } from "../config/find-address.ts";
import { nodeVariables } from "../config/node-variables.ts";
import type { RenderContext } from "../config/open-render-context.ts";
import { watchBlanks } from "../config/watch-blanks.ts";
import { discoverNodes, fileNameOf } from "./discover-nodes.ts";
import { refuseOpenQuestions, refuseUnfinished } from "./render-node.ts";
import { layoutOf } from "./table.ts";

/** A node with its role and address, or the error that prevented determining them. */
export type IdentifiedNode = Node | { readonly name: string; readonly error: UserError };

/** Checks that a node was identified without an error. */
export function isNode(node: IdentifiedNode): node is Node {
  return !("error" in node);
}

/** How many nodes are identified at once. Files may come from the GitHub API, which has rate limits. */
const concurrency = 16;

/** Determines the role and address of every node: from the settings, its patches, topf.yaml or talconfig.yaml. */
export async function identifyNodes(cluster: Cluster, context: RenderContext): Promise<readonly IdentifiedNode[]> {
  if (layoutOf(cluster.config).hasNodeList) return identifyListedNodes(cluster, context);
  // If `init` couldn't find the nodes, it left a question in `config.todo`. Report that question.
  if (cluster.nodes.length === 0 && !context.allowsPlaceholders) refuseOpenQuestions(cluster.config);

  const isComplete = cluster.nodes.every((node) => node.role !== undefined && node.address !== undefined);
  const anonymousNode = { name: "", variables: {} };
  const shared = isComplete ? [] : await renderShared(cluster, anonymousNode, context);
  return pMap(cluster.nodes, (entry) => identify(cluster, entry, shared, context), {
    concurrency,
    signal: context.signal,
  });
}

/** Takes the roles and addresses from topf.yaml or talconfig.yaml. Values in the settings override them. */
async function identifyListedNodes(
  { config, nodes }: Cluster,
  context: RenderContext,
): Promise<readonly IdentifiedNode[]> {
  const found = await discoverNodes(config, context.files, context);
  return nodes.map((entry) => {
    const listed = found.nodes.find(({ fileName }) => fileName === fileNameOf(entry));
    const { name, role, address } = { ...listed, ...entry };
    if (listed && role && address) return { name, role, address };

    const hint = "Add it there, or remove it from the settings.";
    const error = found.problem ?? new UserError(`${config.base} has no node ${name}`, { code: "node_unknown", hint });
    return { name, error };
  });
}

async function identify(
  cluster: Cluster,
  entry: NodeEntry,
  sharedDocuments: readonly ConfigNode[],
  baseContext: RenderContext,
): Promise<IdentifiedNode> {
  const { name } = entry;
  if (entry.role !== undefined && entry.address !== undefined)
    return { name, role: entry.role, address: entry.address };

  // Without a file of its own, the node has no address to read. An offline diff can do without the address.
  const hasOwnFile = ownPatterns(cluster, name).length > 0;
  if (entry.role !== undefined && !hasOwnFile && baseContext.allowsPlaceholders)
    return { name, role: entry.role, address: unknownAddress(name) };

  const { context, explainError, hasPrintedBlank } = watchBlanks(baseContext, cluster);
  try {
    const layers = await findOwnFiles(cluster, entry, context);
    const documents = await renderOwnFiles(cluster, entry, layers, context);
    const role =
      entry.role ??
      layers.find((layer) => layer.role)?.role ??
      machineType(documents) ??
      (await sharedRole(cluster, entry, context)) ??
      throwMissingRole(name, layers);
    if (entry.address !== undefined) return { name, role, address: entry.address };

    const finding = findAddress(documents, sharedDocuments);
    if (finding.kind === "found") return { name, role, address: finding.address };
    if (isIpAddress(name)) return { name, role, address: name };
    if (context.allowsPlaceholders) return { name, role, address: unknownAddress(name) };

    // A node with DHCP is contacted by its name, as in talhelper. Don't assume DHCP if the template printed an
    // undefined variable, which may have been the address.
    if (finding.kind === "none" && !hasPrintedBlank()) return { name, role, address: name };
    throw missingAddressError(name, finding, layers);
  } catch (error) {
    if (error instanceof UserError) return { name, error: explainError(error) };
    throw error;
  }
}

interface NodeLayer {
  readonly path: string;
  /** Set if the path contains `{role}`. */
  readonly role?: Role;
}

const roles: readonly Role[] = ["controlplane", "worker"];

function ownPatterns(cluster: Cluster, name: string): readonly string[] {
  const { base, patches } = nodeSources(cluster, name);
  return [base, ...patches.map(({ path }) => path)].filter((path) => path.includes("{node}"));
}

/** Finds the files that belong to this node alone. Throws `file_missing` if there are none. */
async function findOwnFiles(cluster: Cluster, entry: NodeEntry, context: RenderContext): Promise<readonly NodeLayer[]> {
  const { roleNames } = cluster.config;
  const name = fileNameOf(entry);
  const candidates = ownPatterns(cluster, entry.name).flatMap((pattern): readonly NodeLayer[] => {
    if (!pattern.includes("{role}")) return [{ path: pattern.replaceAll("{node}", name) }];
    const possible = entry.role === undefined ? roles : [entry.role];
    return possible.map((role) => ({ path: layerPath(pattern, { name, role }, roleNames), role }));
  });

  const found = await Promise.all(candidates.map((layer) => context.files.read(layer.path)));
  const layers = candidates.filter((_, index) => found[index] !== undefined);
  if (layers.length > 0) return layers;

  const paths = joinPaths(candidates);
  const reason = paths === "" ? "it has no patch of its own" : `there is no ${paths}`;
  throw new UserError(`Cannot determine the role and address of ${entry.name}: ${reason}`, {
    code: "file_missing",
    hint: `Add the file, or set the role and address of ${entry.name} in the settings. If the node is renamed or gone, edit its entry there. ${movedFileHint}`,
  });
}

async function renderOwnFiles(cluster: Cluster, entry: NodeEntry, files: readonly NodeLayer[], context: RenderContext) {
  try {
    const documents: ConfigNode[] = [];
    for (const { path } of files) documents.push(...(await renderLayer(cluster, entry, path, context)));
    return documents;
  } catch (error) {
    // A missing value is the likelier cause of a broken template.
    if (!context.allowsPlaceholders) refuseUnfinished(nodeSources(cluster, entry.name));
    throw error;
  }
}

async function renderLayer(
  cluster: Cluster,
  entry: NodeEntry,
  path: string,
  context: RenderContext,
): Promise<readonly ConfigNode[]> {
  // The role and address may be what this render is meant to find out. Until then, templates see them as empty.
  const { name, role = "", address = "" } = entry;
  const sources = nodeSources(cluster, name);
  if (sources.plainPatches && path !== sources.base)
    return parseYaml((await context.files.read(path, context)) ?? "", { file: path });

  const place = { name: sources.fileName, role: role || "controlplane" };
  const definitionFiles = (sources.definitionFiles ?? []).map((file) => layerPath(file, place, sources.roleNames));
  const scope = { node: { name, role, address, schematic: "" }, cluster: { name: cluster.name } };
  const values = await nodeVariables({ ...sources, definitionFiles }, scope, context);

  // The schematic isn't known yet, so some names may be undefined.
  const rendered = await context.render(path, { ...values, strict: false });
  return parseYaml(rendered.text, { file: path, origins: rendered.origins });
}

/**
 * Renders the files that all nodes share, and skips the broken ones.
 *
 * Here they only help to find an address or a role. Their errors are reported when the node is rendered.
 */
async function renderShared(
  cluster: Cluster,
  entry: NodeEntry,
  context: RenderContext,
): Promise<readonly ConfigNode[]> {
  const { base, patches } = cluster.config;
  const patchFiles = patches.filter(({ inline }) => !inline).map(({ path }) => path);
  const paths = [base, ...patchFiles].filter((path) => !path.includes("{"));
  const rendering = paths.map((path) => renderLayer(cluster, entry, path, context).catch(ignoreUserError));
  return (await Promise.all(rendering)).flatMap((documents) => documents ?? []);
}

/** Reads the role from the shared files, but only if their machine.type doesn't depend on the role. */
async function sharedRole(cluster: Cluster, entry: NodeEntry, context: RenderContext): Promise<Role | undefined> {
  if (cluster.config.patches.some(({ path }) => path.includes("{role}"))) return undefined;

  const [asControlPlane, asWorker] = await Promise.all(
    roles.map(async (role) => machineType(await renderShared(cluster, { ...entry, role }, context))),
  );
  return asControlPlane === asWorker ? asControlPlane : undefined;
}

/**
 * Reads the role from the last `machine.type`. `init` is a control plane node, and `join` is an alias for `worker`.
 * See Talos v1.13.9, pkg/machinery/config/machine/machine.go.
 */
function machineType(documents: readonly ConfigNode[]): Role | undefined {
  const type = documents.flatMap((document) => scalarAt(document, "machine.type")?.text ?? []).at(-1);
  return roleOfType(type);
}

function throwMissingRole(name: string, layers: readonly NodeLayer[]): never {
  throw new UserError(`Cannot determine the role of ${name}: ${joinPaths(layers)} sets no machine.type`, {
    code: "settings_invalid",
    hint: `Set machine.type there, or write role: controlplane or role: worker for ${name} into the settings.`,
    location: layers[0] && { file: layers[0].path },
  });
}

function missingAddressError(
  name: string,
  finding: Exclude<ReturnType<typeof findAddress>, { kind: "found" }>,
  layers: readonly NodeLayer[],
): UserError {
  const reason =
    finding.kind === "none"
      ? `${joinPaths(layers)} gives it no static address that the cluster uses`
      : `${joinPaths(layers)} gives it ${finding.addresses.join(" and ")}, and none of them has the default route`;
  return new UserError(`Cannot determine the address of ${name}: ${reason}`, {
    code: "settings_invalid",
    hint: `Set the IP address or hostname of ${name} in the settings.`,
    location: layers[0] && { file: layers[0].path },
  });
}

function unknownAddress(name: string): string {
  return placeholder(`${name}/address`);
}

function joinPaths(layers: readonly NodeLayer[]): string {
  return layers.map((layer) => layer.path).join(", ");
}
