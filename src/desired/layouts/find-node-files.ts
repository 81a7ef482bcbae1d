import type { Role } from "../../talos/role.ts";
import type { ConfigSources, NodeEntry, PatchLayer } from "../cluster/cluster.ts";
import { compareNames } from "../cluster/node-sources.ts";
import type { RepositoryFiles } from "../cluster/repository-files.ts";
import type { DiscoveredNodes } from "./layout.ts";

/** Finds one node for each file that matches a patch path with `{node}`. */
export async function findNodeFiles(
  config: ConfigSources,
  files: RepositoryFiles,
  options: { readonly signal?: AbortSignal },
): Promise<DiscoveredNodes> {
  const found = new Map<string, { entry: NodeEntry; path: string; layer: PatchLayer }>();
  const ambiguous = new Map<string, Set<string>>();
  for (const layer of config.patches.filter((patch) => patch.path.includes("{node}"))) {
    const match = pathMatcher(layer.path, config);
    for (const path of await files.list(fixedFolder(layer.path), options)) {
      const entry = match(path);
      if (entry === undefined) continue;

      // Two matches of the same patch path mean that the node has a file for both roles.
      const earlier = found.get(entry.name);
      if (earlier !== undefined && earlier.layer === layer) {
        ambiguous.set(entry.name, (ambiguous.get(entry.name) ?? new Set([earlier.path])).add(path));
      }
      // Keep the first match that reveals the role.
      if (earlier === undefined || earlier.entry.role === undefined) found.set(entry.name, { entry, path, layer });
    }
  }

  return {
    nodes: [...found.values()].map(({ entry }) => entry).sort((a, b) => compareNames(a.name, b.name)),
    ambiguous: [...ambiguous].map(([name, paths]) => ({ name, paths: [...paths] })),
  };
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
  const nonNodePatterns = [...shared, config.schematic ?? ""].map((file) => pathPattern(file, config));

  return (candidate) => {
    const groups = pattern.exec(candidate)?.groups;
    const name = groups?.["node"];
    if (name === undefined || nonNodePatterns.some((other) => other.test(candidate))) return undefined;
    if (/(^|[._-])schematic($|[._-])/.test(name)) return undefined;

    const role = roleNamed(groups?.["role"], config);
    if (role === undefined) return { name, variables: {} };
    return { name, role, variables: {} };
  };
}

/** Matches the files that a path with `{node}` and `{role}` stands for. Each placeholder is a named group. */
export function pathPattern(path: string, config: Pick<ConfigSources, "roleNames">): RegExp {
  const roles = Object.values(config.roleNames).map(RegExp.escape).join("|");
  const groups = new Map([
    ["{node}", "[A-Za-z0-9][A-Za-z0-9._-]*"],
    ["{role}", roles],
  ]);

  const source = path.split(/(\{node\}|\{role\})/).map((part, index, parts) => {
    if (!groups.has(part)) return RegExp.escape(part);
    const name = part.slice(1, -1);
    // A repeated placeholder becomes a backreference, so that `{node}/{node}.yaml` needs the same name twice.
    return parts.indexOf(part) === index ? `(?<${name}>${groups.get(part)})` : `\\k<${name}>`;
  });
  return new RegExp(`^${source.join("")}$`);
}

function roleNamed(text: string | undefined, config: ConfigSources): Role | undefined {
  if (text === undefined) return undefined;
  return text === config.roleNames.controlplane ? "controlplane" : "worker";
}
