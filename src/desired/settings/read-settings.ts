/** Reads the settings file, applies defaults, and discovers nodes that it doesn't list. */

import { isPair, LineCounter, parseDocument, visit } from "yaml";
import * as z from "zod/mini";
import { UserError } from "../../shared/errors.ts";
import { movedFileHint } from "../../shared/init-hints.ts";
import {
  type Cluster,
  type ConfigSources,
  defaultSettingsPath,
  type HealthCheck,
  type JobSetting,
  type NodeEntry,
  type PatchLayer,
  type Settings,
} from "../cluster/cluster.ts";
import { withNeighbors } from "../cluster/neighbors.ts";
import { durationSeconds, toBot, toNotifications, toOperations, toPermissions } from "../cluster/operation-settings.ts";
import { findWrongSelector } from "../cluster/optional-workers.ts";
import type { RepositoryFiles } from "../cluster/repository-files.ts";
import { type RawCluster, type RawSettings, settingsSchema } from "../cluster/settings-schema.ts";
import { discoverNodes } from "../layouts/discover-nodes.ts";
import type { Layout } from "../layouts/layout.ts";
import { layoutOf } from "../layouts/table.ts";
import { checkOrder } from "./check-order.ts";
import { findWrongRule } from "./find-wrong-rule.ts";
import { type SettingsDocument, settingsError, settingsProblem } from "./settings-problem.ts";

const maxCharacters = 256 * 1024;
const maxAliases = 100;

export interface ReadSettingsOptions {
  readonly path?: string;
  /** The revision in which to discover nodes (default: `files`). It may be untrusted. */
  readonly nodesFrom?: RepositoryFiles;
  readonly signal?: AbortSignal;
}

/**
 * Reads and validates the settings file, applies defaults, and discovers unlisted nodes.
 *
 * `files` must be a trusted revision. An error has the line and column of the first problem.
 */
export async function readSettings(files: RepositoryFiles, options: ReadSettingsOptions = {}): Promise<Settings> {
  const path = options.path ?? defaultSettingsPath;
  const text = await files.read(path, options);
  if (text === undefined) {
    throw new UserError(`Cannot find the settings: there is no ${path}`, {
      code: "settings_missing",
      hint: "Run talos-chatops init in the repository to create the file. diff --base main works without it.",
      location: { file: path },
    });
  }

  const source = parse(path, text);
  const raw = validate(source);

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

/** Validates the text of a settings file. It applies no defaults, and reads no other files. */
export function parseSettings(path: string, text: string): RawSettings {
  return validate(parse(path, text));
}

function parse(path: string, text: string): SettingsDocument {
  if (text.length > maxCharacters) {
    throw unreadableError(path, `it is longer than ${maxCharacters} characters`);
  }

  const lines = new LineCounter();
  let document: SettingsDocument["document"];
  try {
    document = parseDocument(text, { lineCounter: lines, version: "1.2", merge: true, prettyErrors: false });
  } catch (error) {
    if (error instanceof RangeError) throw unreadableError(path, "its values are nested too deeply");
    throw error;
  }

  const [problem] = document.errors;
  if (problem !== undefined) {
    const { line, col } = lines.linePos(problem.pos[0]);
    throw unreadableError(path, firstLine(problem.message), { line, column: col });
  }

  clearPlaceholders(document);
  return { path, document, lines };
}

/** Sets placeholders to null: `NAME: "" # TODO` has no value yet, just like `NAME:`. */
function clearPlaceholders(document: SettingsDocument["document"]): void {
  visit(document, {
    Scalar(_, scalar, ancestors) {
      if (scalar.value !== "" || !/\bTODO\b/i.test(scalar.comment ?? "")) return;

      const section = String(ancestors.filter(isPair).at(-2)?.key);
      if (section === "variables" || section === "definitions") scalar.value = null;
    },
  });
}

function validate(source: SettingsDocument): RawSettings {
  const result = z.safeParse(settingsSchema, toData(source));
  if (result.success) return result.data;
  throw settingsProblem(source, result.error.issues);
}

function toData(source: SettingsDocument): unknown {
  try {
    return source.document.toJS({ maxAliasCount: maxAliases });
  } catch (error) {
    // The library throws ReferenceError for an unknown alias or too many aliases.
    if (error instanceof ReferenceError) throw unreadableError(source.path, firstLine(error.message));
    if (error instanceof RangeError) throw unreadableError(source.path, "its values are nested too deeply");
    throw error;
  }
}

function unreadableError(path: string, reason: string, place: { line?: number; column?: number } = {}): UserError {
  return new UserError(`Cannot read ${path}: ${reason}`, {
    code: "settings_invalid",
    location: { file: path, ...place },
  });
}

function firstLine(message: string): string {
  return message.split("\n", 1)[0] ?? message;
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

  const { nodesFrom = trustedFiles } = options;
  const nodes =
    raw.nodes === undefined ? await findNodes(source, name, config, nodesFrom, options) : listNodes(raw.nodes, source);
  if (raw.nodes !== undefined && nodes.length === 0) {
    throw settingsError(source, { path: ["clusters", name, "nodes"], message: "must list at least one node" });
  }
  if (config.versions) requireRolesAndAddresses(source, name, nodes);
  // Only check listed nodes. A discovered node can disappear at any time, which must not invalidate the settings.
  if (raw.nodes !== undefined) checkOptionalWorkers(source, name, raw.operations, nodes);

  const patched = nodes.find(({ patches }) => patches !== undefined);
  const layout = layoutOf(config).setting;
  if (patched !== undefined && !isUsedBy(layout, "patches")) {
    const path = ["clusters", name, "nodes", patched.name, "patches"];
    throw settingsError(source, { path, message: `can't be used together with ${layout}`, atKey: true });
  }

  // Authorization compares roles with `defaultBranchNodes`, so they must come from the trusted revision.
  let defaultBranchNodes = nodes;
  if (raw.nodes === undefined && nodesFrom !== trustedFiles) {
    defaultBranchNodes = (await discoverNodes(config, trustedFiles, options)).nodes;
  }

  const { after, soak, versions: _, ...others } = raw;
  return {
    name,
    ...others,
    config,
    nodes,
    defaultBranchNodes,
    findsNodes: raw.nodes === undefined,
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

function toSources(source: SettingsDocument, name: string, cluster: RawCluster): ConfigSources {
  const raw = cluster.config ?? {};
  const { patches = [], topf, talhelper, generate } = raw;
  // `base` is the layout's main file. It is a machine config only if the settings have `config.base`.
  const base = raw.base ?? topf ?? talhelper ?? generate?.secretsBundle;
  if (base !== undefined && cluster.versions !== undefined) {
    const hint = "The configs already contain the versions. Remove versions, or remove config.";
    const message = "can't be used together with configs";
    throw settingsError(source, { path: ["clusters", name, "versions"], message, hint, atKey: true });
  }

  // `versions`, even if empty, marks a cluster without configs. Its `base` is a version file or the settings file.
  const versions = base === undefined ? (cluster.versions ?? {}) : undefined;
  checkConfigKeys(source, name, Object.keys(raw), layoutOf({ ...raw, versions }).setting);

  return {
    variables: {},
    definitions: {},
    ...raw,
    ...(versions && { versions }),
    base: base ?? (versions?.talos ?? versions?.kubernetes)?.file ?? source.path,
    roleNames: { controlplane: "controlplane", worker: "worker", ...raw.roleNames },
    patches: patches.map((patch) => toLayer(patch, source)),
  };
}

function checkConfigKeys(
  source: SettingsDocument,
  name: string,
  keys: readonly string[],
  layout: Layout["setting"],
): void {
  const unused = keys.find((key) => !isUsedBy(layout, key));
  if (unused === undefined) return;

  const path = ["clusters", name, "config"];
  if (layout === "versions") {
    const hint = `Set base, topf, talhelper or generate, or remove ${unused}.`;
    throw settingsError(source, { path: [...path, "base"], message: "is missing", hint });
  }
  throw settingsError(source, {
    path: [...path, unused],
    message: `can't be used together with ${layout}`,
    atKey: true,
  });
}

const settingsWithNodeList = ["secretsBundle", "envFiles", "variables", "todo"];
const settingsForSchematic = ["schematic", "roleNames", "variables", "definitions", "definitionFiles", "strict"];

/** Checks whether a layout reads a key of `config`. */
export function isUsedBy(layout: Layout["setting"], key: string): boolean {
  if (layout === "versions") return key === "todo" || settingsForSchematic.includes(key);
  if (layout === "topf" || layout === "talhelper") return key === layout || settingsWithNodeList.includes(key);
  // The layouts `base` and `generate` accept all keys but these. The bundle for `generate` is `generate.secretsBundle`.
  if (key === "base") return layout === "base";
  return key !== "secretsBundle";
}

function toLayer(patch: string | { readonly inline: string }, source: SettingsDocument): PatchLayer {
  if (typeof patch !== "string") return { path: source.path, optional: false, inline: patch.inline };
  return patch.endsWith("?") ? { path: patch.slice(0, -1), optional: true } : { path: patch, optional: false };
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

type RawCheck = NonNullable<RawCluster["checks"]>[number];

async function toChecks(
  source: SettingsDocument,
  cluster: string,
  raw: readonly RawCheck[] = [],
): Promise<readonly HealthCheck[]> {
  if (raw.length === 0) return [];
  // The CEL library is slow to load, and most settings have no checks.
  const { parseExpression } = await import("../cluster/check-expression.ts");
  return raw.map((check, index) => {
    const path = ["clusters", cluster, "checks", index];
    if (check.name !== undefined && check.labelSelector !== undefined) {
      const message = "can't be used together with name";
      throw settingsError(source, { path: [...path, "labelSelector"], message, atKey: true });
    }

    if (check.guards === "reboots" && check.onFailure === "revert") {
      throw settingsError(source, {
        path: [...path, "guards"],
        message: "can't be reboots together with onFailure: revert, because such a check isn't used to verify a change",
        hint: "Remove one of the two settings.",
      });
    }

    const parsed = parseExpression(check.expr);
    if (parsed.kind === "invalid") {
      const { reason, line, column } = parsed;
      const place = describePosition(line, column);
      const hint =
        "Write a CEL expression that uses object, self or status, such as status.ceph.health in ['HEALTH_OK']";
      throw settingsError(source, {
        path: [...path, "expr"],
        message: `isn't a valid expression: ${reason}${place}`,
        hint,
      });
    }
    return check;
  });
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

function describePosition(line: number | undefined, column: number | undefined): string {
  if (column === undefined) return "";
  if (line === 1) return ` (column ${column} of the expression)`;
  return ` (line ${line}, column ${column} of the expression)`;
}
