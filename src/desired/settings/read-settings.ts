/** Reads the settings file, applies defaults, and discovers nodes that it doesn't list. */

import { ignoreUserError, UserError } from "../../shared/errors.ts";
import { movedFileHint } from "../../shared/init-hints.ts";
import {
  type Cluster,
  type ConfigSources,
  defaultSettingsPath,
  type JobSetting,
  type NodeEntry,
  type Settings,
} from "../cluster/cluster.ts";
import { withNeighbors } from "../cluster/neighbors.ts";
import { durationSeconds, toBot, toNotifications, toOperations, toPermissions } from "../cluster/operation-settings.ts";
import { findWrongSelector } from "../cluster/optional-workers.ts";
import type { RepositoryFiles } from "../cluster/repository-files.ts";
import type { RawCluster } from "../cluster/settings-schema.ts";
import { discoverNodes } from "../layouts/discover-nodes.ts";
import { layoutOf } from "../layouts/table.ts";
import { checkOrder } from "./check-order.ts";
import { findWrongRule } from "./find-wrong-rule.ts";
import { parseSettingsYaml, validateSettings } from "./parse-settings.ts";
import { readSettingsText } from "./read-settings-text.ts";
import { type SettingsDocument, settingsError } from "./settings-problem.ts";
import { toChecks } from "./to-checks.ts";
import { isUsedBy, toLayer, toSources } from "./to-sources.ts";

export interface ReadSettingsOptions {
  readonly path?: string;
  /** The revision in which to discover nodes (default: `files`). It may be untrusted. */
  readonly nodesFrom?: RepositoryFiles;
  /** The only cluster that the caller uses. Another cluster has no nodes if they can't be discovered. */
  readonly usedCluster?: string;
  readonly signal?: AbortSignal;
}

/**
 * Reads and validates the settings file, applies defaults, and discovers unlisted nodes.
 *
 * Unless `files` is a trusted revision, only an offline diff may use the result. An error has the line and column of the
 * first problem.
 */
export async function readSettings(files: RepositoryFiles, options: ReadSettingsOptions = {}): Promise<Settings> {
  const path = options.path ?? defaultSettingsPath;
  const text = await readSettingsText(files, path, options);
  if (text === undefined) {
    throw new UserError(`Cannot find the settings: there is no ${path}`, {
      code: "settings_missing",
      hint: "Run talos-chatops init in the repository to create the file. diff --base main works without it.",
      location: { file: path },
    });
  }

  const source = parseSettingsYaml(path, text);
  const raw = validateSettings(source);

  const clusters: Cluster[] = [];
  for (const [name, cluster] of Object.entries(raw.clusters)) {
    clusters.push(await completeCluster(source, name, cluster, files, options));
  }
  if (clusters.length === 0)
    throw settingsError(source, { path: ["clusters"], message: "must list at least one cluster" });
  checkOrder(source, clusters);

  if (raw.bot === undefined) return { path, clusters: withNeighbors(clusters) };
  return { path, clusters: withNeighbors(clusters), bot: toBot(raw.bot) };
}

async function completeCluster(
  source: SettingsDocument,
  name: string,
  raw: RawCluster,
  trustedFiles: RepositoryFiles,
  options: ReadSettingsOptions,
): Promise<Cluster> {
  const config = toSources(source, name, raw);

  const wrongRule = findWrongRule(raw.permissions ?? []);
  if (wrongRule !== undefined) {
    const { index, message, hint } = wrongRule;
    throw settingsError(source, { path: ["clusters", name, "permissions", index], message, hint });
  }

  const { nodesFrom = trustedFiles, usedCluster = name } = options;
  const discover = async () => {
    const found = findNodes(source, name, config, nodesFrom, options);
    return name === usedCluster ? found : ((await found.catch(ignoreUserError)) ?? []);
  };
  const findsNodes = raw.nodes === undefined;
  const nodes = raw.nodes ? listNodes(raw.nodes, source) : await discover();
  if (!findsNodes && nodes.length === 0) {
    throw settingsError(source, { path: ["clusters", name, "nodes"], message: "must list at least one node" });
  }
  if (config.versions) requireRolesAndAddresses(source, name, nodes);
  // Only check listed nodes. A discovered node can disappear at any time, which must not invalidate the settings.
  if (!findsNodes) checkOptionalWorkers(source, name, raw.operations, nodes);

  const patched = nodes.find(({ patches }) => patches !== undefined);
  const layout = layoutOf(config).setting;
  if (patched !== undefined && !isUsedBy(layout, "patches")) {
    const path = ["clusters", name, "nodes", patched.name, "patches"];
    throw settingsError(source, { path, message: `can't be used together with ${layout}`, atKey: true });
  }

  // Authorization compares roles with `defaultBranchNodes`, so they must come from the trusted revision.
  let defaultBranchNodes = nodes;
  if (findsNodes && nodesFrom !== trustedFiles) {
    defaultBranchNodes = (await discoverNodes(config, trustedFiles, options)).nodes;
  }

  const { after, soak, versions: _, ...others } = raw;
  return {
    name,
    ...others,
    config,
    nodes,
    defaultBranchNodes,
    findsNodes,
    factory: (raw.factory ?? "https://factory.talos.dev").replace(/(?<!\/)\/+$/, ""),
    secrets: toSecrets(raw.secrets ?? {}),
    checks: await toChecks(source, name, raw.checks),
    jobs:
      raw.jobs &&
      (await Promise.all(requireValidJobs(source, name, raw.jobs).map((job) => readJob(job, trustedFiles, options)))),
    notifications: toNotifications(raw.notifications),
    approvals: { change: "environment", destroy: "environment", ...raw.approvals },
    onMerge: raw.onMerge ?? "plan",
    dashboard: raw.dashboard ?? true,
    after: typeof after === "string" ? [after] : after,
    soakSeconds: durationSeconds(soak ?? ""),
    permissions: toPermissions(raw.permissions),
    snapshots: { recipients: [], beforeControlPlanes: true, ...raw.snapshots },
    operations: toOperations(raw.operations),
    windows: raw.windows ?? [],
  };
}

function checkOptionalWorkers(
  source: SettingsDocument,
  cluster: string,
  operations: RawCluster["operations"],
  nodes: readonly NodeEntry[],
): void {
  for (const key of ["exclude", "mayBeOff"] as const) {
    for (const [index, selector] of (operations?.[key] ?? []).entries()) {
      const problem = findWrongSelector(cluster, nodes, selector);
      if (problem) throw settingsError(source, { path: ["clusters", cluster, "operations", key, index], ...problem });
    }
  }
}

/** Requires a role and an address for each node. A cluster without configs has no files to read them from. */
function requireRolesAndAddresses(source: SettingsDocument, cluster: string, nodes: readonly NodeEntry[]): void {
  for (const node of nodes) {
    const missing = (["role", "address"] as const).find((key) => node[key] === undefined);
    if (missing === undefined) continue;

    const path = ["clusters", cluster, "nodes", node.name, missing];
    const hint = "A cluster without configs needs the role and the address of each node.";
    throw settingsError(source, { path, message: "is missing", hint });
  }
}

function listNodes(raw: NonNullable<RawCluster["nodes"]>, source: SettingsDocument): readonly NodeEntry[] {
  return Object.entries(raw).map(([name, node]) => {
    const { patches, ...settings } = node ?? {};
    const entry = { name, variables: {}, ...settings };
    return patches === undefined ? entry : { ...entry, patches: patches.map((patch) => toLayer(patch, source)) };
  });
}

async function findNodes(
  source: SettingsDocument,
  cluster: string,
  config: ConfigSources,
  files: RepositoryFiles,
  options: ReadSettingsOptions,
): Promise<readonly NodeEntry[]> {
  // If `init` couldn't find the nodes, it left a question in `config.todo`, which is reported later.
  if (config.versions && config.todo?.length) return [];

  const place = ["clusters", cluster, "config", "patches"];
  const patterns = config.patches.map((patch) => patch.path).filter((path) => path.includes("{node}"));
  if (patterns.length === 0 && !layoutOf(config).hasNodeList) {
    throw settingsError(source, {
      path: ["clusters", cluster],
      message: "has no nodes",
      hint: config.versions
        ? "List them as nodes, each with its role and address."
        : "List them as nodes, or use a patch path with {node}, such as talos/nodes/{node}.yaml.j2.",
      atKey: true,
    });
  }

  const { nodes, ambiguous, problem } = await discoverNodes(config, files, options);
  if (problem !== undefined) throw problem;
  const [duplicate] = ambiguous;
  if (duplicate !== undefined) {
    const message = `finds node ${duplicate.name} twice: ${duplicate.paths.join(", ")}`;
    throw settingsError(source, { path: place, message, hint: "Remove one of the files, or list the nodes." });
  }

  if (nodes.length === 0) {
    const message = `finds no node: no file matches ${patterns.join(" or ")}`;
    throw settingsError(source, { path: place, message, hint: movedFileHint });
  }
  return nodes;
}

function toSecrets({ akeyless, ...others }: NonNullable<RawCluster["secrets"]>): Cluster["secrets"] {
  const secrets = { commands: {}, ...others };
  if (akeyless === undefined) return secrets;
  return { ...secrets, akeyless: { gateway: "https://api.akeyless.io", ...akeyless } };
}

type RawJob = NonNullable<RawCluster["jobs"]>[number];

function requireValidJobs(source: SettingsDocument, cluster: string, jobs: readonly RawJob[]): readonly RawJob[] {
  const index = jobs.findIndex(({ when, guards }) => guards !== undefined && when !== "check");
  if (index < 0) return jobs;

  const path = ["clusters", cluster, "jobs", index, "guards"];
  throw settingsError(source, { path, message: "can only be used with when: check", atKey: true });
}

/** Reads a Job's manifest. Validation happens on use, so that a broken manifest doesn't block every command. */
async function readJob(
  { file, when, timeout = "", guards }: RawJob,
  files: RepositoryFiles,
  { signal }: ReadSettingsOptions,
): Promise<JobSetting> {
  const text = await files.read(file, { signal });
  return { file, when, timeoutSeconds: durationSeconds(timeout) ?? 600, guards, text };
}
