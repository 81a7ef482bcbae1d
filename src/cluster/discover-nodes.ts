import { UserError } from "../shared/errors.ts";
import type { Cluster, ConfigSources, NodeEntry, PatchLayer, Role } from "./cluster.ts";
import { hasNodeList } from "./layouts.ts";
import type { RepositoryFiles } from "./repository-files.ts";

export interface DiscoveredNodes {
  readonly nodes: readonly NodeEntry[];
  /** Nodes with a file in the folders of both roles. */
  readonly ambiguous: readonly { readonly name: string; readonly paths: readonly string[] }[];
  /** Why topf.yaml or talconfig.yaml gives no nodes. It isn't thrown: a broken base revision must not block its fix. */
  readonly problem?: UserError;
}

/** Reads the nodes from topf.yaml or talconfig.yaml, or finds one for each file that matches a patch path with `{node}`. */
export async function discoverNodes(
  config: ConfigSources,
  files: RepositoryFiles,
  options: { readonly signal?: AbortSignal } = {},
): Promise<DiscoveredNodes> {
  if (hasNodeList(config)) {
    const nodes = await readListedNodes(config, files, options);
    if (nodes instanceof UserError) return { nodes: [], ambiguous: [], problem: nodes };
    return { nodes, ambiguous: [] };
  }

  const found = new Map<string, { entry: NodeEntry; path: string; layer: PatchLayer }>();
  const ambiguous = new Map<string, Set<string>>();
  for (const layer of config.patches.filter((patch) => patch.path.includes("{node}"))) {
    const match = pathMatcher(layer.path, config);
    for (const path of await files.list(fixedFolder(layer.path), options)) {
      const entry = match(path);
      if (entry === undefined) continue;
      const before = found.get(entry.name);
      if (before !== undefined && before.layer === layer) {
        ambiguous.set(entry.name, (ambiguous.get(entry.name) ?? new Set([before.path])).add(path));
      }
      if (before === undefined || before.entry.role === undefined) found.set(entry.name, { entry, path, layer });
    }
  }

  return {
    nodes: [...found.values()].map(({ entry }) => entry).sort((a, b) => compareNames(a.name, b.name)),
    ambiguous: [...ambiguous].map(([name, paths]) => ({ name, paths: [...paths] })),
  };
}

async function readListedNodes(
  config: ConfigSources,
  files: RepositoryFiles,
  options: { readonly signal?: AbortSignal },
) {
  if (config.talhelper !== undefined) {
    const { readTalhelperNodes } = await import("./read-talhelper-nodes.ts");
    return readTalhelperNodes(config.talhelper, config, files, options);
  }

  const { readTopfNodes } = await import("./read-topf-nodes.ts");
  return readTopfNodes(config.base, files, options);
}

/** Returns the deepest folder before the first placeholder. */
function fixedFolder(path: string): string {
  const fixed = path.slice(0, path.indexOf("{"));
  return fixed.slice(0, Math.max(0, fixed.lastIndexOf("/")));
}

/** Builds a function that finds the node of a file. Shared files and schematics belong to no node. */
function pathMatcher(path: string, config: ConfigSources): (path: string) => NodeEntry | undefined {
  const pattern = pathPattern(path, config);
  const shared = [config.base, ...config.patches.map((patch) => patch.path)].filter((file) => !file.includes("{node}"));
  const others = [...shared, config.schematic ?? ""].map((file) => pathPattern(file, config));

  return (candidate) => {
    const groups = pattern.exec(candidate)?.groups;
    const name = groups?.["node"];
    if (name === undefined || others.some((other) => other.test(candidate))) return undefined;
    if (/(^|[._-])schematic($|[._-])/.test(name)) return undefined;

    const role = roleNamed(groups?.["role"], config);
    if (role === undefined) return { name, variables: {} };
    return { name, role, variables: {} };
  };
}

function pathPattern(path: string, config: ConfigSources): RegExp {
  const roles = Object.values(config.roleNames).map(escapeRegExp).join("|");
  const groups = new Map([
    ["{node}", "[A-Za-z0-9][A-Za-z0-9._-]*"],
    ["{role}", roles],
  ]);

  const source = path.split(/(\{node\}|\{role\})/).map((part, index, parts) => {
    if (!groups.has(part)) return escapeRegExp(part);
    const name = part.slice(1, -1);
    return parts.indexOf(part) === index ? `(?<${name}>${groups.get(part)})` : `\\k<${name}>`;
  });
  return new RegExp(`^${source.join("")}$`);
}

function roleNamed(text: string | undefined, config: ConfigSources): Role | undefined {
  if (text === undefined) return undefined;
  return text === config.roleNames.controlplane ? "controlplane" : "worker";
}

function escapeRegExp(text: string): string {
  return text.replace(/[.*+?^${}()|[\]\\]/g, "\\$&");
}

/** Discovers the nodes of another revision. Nodes that the settings list don't change. */
export async function clusterAt(
  cluster: Cluster,
  files: RepositoryFiles,
  options: { readonly signal?: AbortSignal } = {},
): Promise<Cluster> {
  if (!cluster.findsNodes) return cluster;
  const { nodes } = await discoverNodes(cluster.config, files, options);
  return { ...cluster, nodes };
}

let collator: Intl.Collator | undefined;

/** Sorts `node-2` before `node-10`. */
export function compareNames(a: string, b: string): number {
  // Creating a collator takes several milliseconds.
  collator ??= new Intl.Collator("en", { numeric: true });
  return collator.compare(a, b);
}

export type NodeSources = ConfigSources & { readonly fileName: string };

/** Returns the cluster's `config` with one node's overrides applied. */
export function nodeSources({ config, nodes }: Cluster, name: string): NodeSources {
  const entry = nodes.find((node) => node.name === name);
  return {
    ...config,
    schematic: entry?.schematic ?? config.schematic,
    patches: entry?.patches ?? config.patches,
    variables: { ...config.variables, ...entry?.variables },
    fileName: entry?.fileName ?? name,
  };
}

/** Fills in `{node}` and `{role}` in a path. */
export function layerPath(
  path: string,
  node: { readonly name: string; readonly role: Role },
  roleNames: ConfigSources["roleNames"],
): string {
  return path.replaceAll("{node}", () => node.name).replaceAll("{role}", () => roleNames[node.role]);
}
