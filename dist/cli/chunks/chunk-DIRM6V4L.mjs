import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  toBot,
  toOperations,
  toPermissions
} from "./chunk-PEQXALIC.mjs";
import {
  isRuled,
  ruleMatches,
  settingsSchema
} from "./chunk-KLF3TKBA.mjs";
import {
  commandTable
} from "./chunk-HV6TDKEL.mjs";
import {
  discoverNodes
} from "./chunk-M6YPHHBI.mjs";
import {
  safeParse
} from "./chunk-2WDRPNCP.mjs";
import {
  LineCounter,
  isMap,
  isPair,
  isScalar,
  parseDocument,
  visit
} from "./chunk-B73IJ7CN.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  nearestName
} from "./chunk-GPGF2YYJ.mjs";

// src/chatops/decide-permission.ts
var bothRoles = ["controlplane", "worker"];
var clusterWide = ["bootstrap", "reset-cluster", "restore", "upgrade-k8s"];
function rolesToCheck(name, nodeRoles) {
  if (clusterWide.includes(name)) return [void 0, ...bothRoles];
  if (nodeRoles.length === 0) return [void 0];
  return [...new Set(nodeRoles.flatMap((role) => role === void 0 ? bothRoles : [role]))];
}

// src/cluster/find-wrong-rule.ts
function findWrongRule(rules) {
  const reached = reachedRules(rules);
  for (const [index, rule] of rules.entries()) {
    if (rule.role === void 0 && rule.users === void 0 && rule.teams === void 0) {
      return { index, message: "has no role, users or teams", hint: "Add at least one of them." };
    }
    if (!reached.has(index)) {
      return {
        index,
        message: "is unreachable: earlier rules match all of its commands",
        hint: "Move it before them. The first matching rule decides."
      };
    }
  }
  return void 0;
}
function reachedRules(rules) {
  const asked = commandTable.filter(isRuled);
  return new Set(
    asked.flatMap((command) => {
      const isForNodes = command.args.some(({ kind }) => kind === "node" || kind === "nodes");
      const roles = rolesToCheck(command.name, isForNodes ? ["controlplane", "worker"] : []);
      return roles.map((role) => rules.findIndex((rule) => ruleMatches(rule, command, role)));
    })
  );
}

// src/cluster/settings-problem.ts
function settingsProblem(source, issues) {
  const rank = ({ code }) => code === "unrecognized_keys" ? 0 : 1;
  const problems = [...issues].sort((a, b) => rank(a) - rank(b)).flatMap((issue) => describe(source, issue));
  const [first, ...others] = problems;
  if (first === void 0) throw new Error("a refused settings file must have an issue");
  const more = others.length === 0 ? "" : ` (and ${others.length} more)`;
  return settingsError(source, { ...first, message: `${first.message}${more}` });
}
function settingsError(source, problem) {
  const place = problem.path.length === 0 ? "" : `${formatSettingsPath(problem.path)} `;
  return new UserError(`Cannot use ${source.path}: ${place}${problem.message}`, {
    code: "settings_invalid",
    location: locate(source, problem.path, problem.atKey === true),
    hint: problem.hint
  });
}
function describe(source, issue) {
  switch (issue.code) {
    case "unrecognized_keys":
      return issue.keys.map((key) => unknownKey([...issue.path, key]));
    case "invalid_key":
      return [{ path: issue.path, message: messageOf(issue.issues[0]) ?? "isn't a valid name", atKey: true }];
    case "invalid_type":
      return [wrongType(source, issue)];
    case "invalid_value":
      return [wrongChoice(source, issue)];
    default:
      return [{ path: issue.path, message: messageOf(issue) ?? "is not valid" }];
  }
}
function wrongChoice(source, { path, values }) {
  const choices = values.map(String);
  const nearest = nearestName(String(source.document.getIn([...path])), choices);
  return { path, message: `must be one of ${choices.join(", ")}`, hint: nearest && `Did you mean ${nearest}?` };
}
function messageOf(issue) {
  return issue === void 0 || issue.message === "Invalid input" ? void 0 : issue.message;
}
function unknownKey(path) {
  const known = knownKeys(path.slice(0, -1));
  const nearest = nearestName(String(path.at(-1)), known);
  const hint = nearest === void 0 ? `Use one of: ${known.join(", ")}.` : `Did you mean ${nearest}?`;
  return { path, message: "is an unknown setting", hint, atKey: true };
}
var typeNames = {
  string: "text",
  object: "a map",
  record: "a map",
  array: "a list",
  boolean: "true or false"
};
function wrongType(source, issue) {
  const value = source.document.getIn([...issue.path]);
  if (value === void 0) return { path: issue.path, message: "is missing" };
  const message = `must be ${typeNames[issue.expected] ?? issue.expected}`;
  const isPlain = issue.expected === "string" && ["boolean", "number"].includes(typeof value);
  return {
    path: issue.path,
    message,
    ...isPlain && { hint: `Write it in quotes: ${JSON.stringify(String(value))}.` }
  };
}
function knownKeys(path, schema = settingsSchema) {
  const { innerType, shape = {}, valueType, element } = schema._zod.def;
  if (innerType) return knownKeys(path, innerType);
  const [step, ...rest] = path;
  if (step === void 0) return Object.keys(shape);
  const child = shape[step] ?? valueType ?? element;
  return child ? knownKeys(rest, child) : [];
}
function locate(source, path, atKey) {
  const offset = offsetOf(source.document, path, atKey);
  if (offset === void 0) return { file: source.path };
  const { line, col } = source.lines.linePos(offset);
  return { file: source.path, line, column: col };
}
function offsetOf(document, path, atKey) {
  const keys = path.filter((step) => typeof step !== "symbol");
  const value = document.getIn(keys, true);
  if (!atKey && isScalar(value) && value.range) return value.range[0];
  for (let length = keys.length; length > 0; length--) {
    const range = keyAt(document, keys.slice(0, length))?.range;
    if (range) return range[0];
  }
  return document.contents?.range[0];
}
function keyAt(document, path) {
  const parent = path.length === 1 ? document.contents : document.getIn(path.slice(0, -1), true);
  const last = path.at(-1);
  if (!isMap(parent)) return document.getIn(path, true);
  const pair = parent.items.find(
    (item) => isPair(item) && isScalar(item.key) && item.key.value === last
  );
  return pair?.key;
}
function formatSettingsPath(path) {
  return path.reduce((text, step) => {
    if (typeof step === "number") return `${text}[${step}]`;
    return text === "" ? String(step) : `${text}.${String(step)}`;
  }, "");
}

// src/cluster/read-settings.ts
var defaultSettingsPath = ".github/talos-chatops.yaml";
var maxCharacters = 256 * 1024;
var maxAliases = 100;
async function readSettings(files, options = {}) {
  const path = options.path ?? defaultSettingsPath;
  const text = await files.read(path, options);
  if (text === void 0) {
    throw new UserError(`Cannot find the settings: there is no ${path}`, {
      code: "settings_missing",
      hint: "Run talos-chatops init in the repository to create the file.",
      location: { file: path }
    });
  }
  const source = parse(path, text);
  const raw = validate(source);
  const clusters = [];
  for (const [name, cluster] of Object.entries(raw.clusters)) {
    clusters.push(await completeCluster(source, name, cluster, files, options));
  }
  if (clusters.length === 0) throw settingsError(source, { path: ["clusters"], message: "names no cluster" });
  return { path, clusters, ...raw.bot && { bot: toBot(raw.bot) } };
}
function parse(path, text) {
  if (text.length > maxCharacters) {
    throw unreadable(path, `it is longer than ${maxCharacters} characters`);
  }
  const lines = new LineCounter();
  let document;
  try {
    document = parseDocument(text, { lineCounter: lines, version: "1.2", merge: true, prettyErrors: false });
  } catch (error) {
    if (error instanceof RangeError) throw unreadable(path, "its values are nested too deep");
    throw error;
  }
  const [problem] = document.errors;
  if (problem !== void 0) {
    const { line, col } = lines.linePos(problem.pos[0]);
    throw unreadable(path, firstLine(problem.message), { line, column: col });
  }
  clearPlaceholders(document);
  return { path, document, lines };
}
function clearPlaceholders(document) {
  visit(document, {
    Scalar(_, scalar, ancestors) {
      if (scalar.value !== "" || !/\bTODO\b/i.test(scalar.comment ?? "")) return;
      if (/^(variables|definitions)$/.test(String(ancestors.filter(isPair).at(-2)?.key))) scalar.value = null;
    }
  });
}
function validate(source) {
  const result = safeParse(settingsSchema, toData(source));
  if (result.success) return result.data;
  throw settingsProblem(source, result.error.issues);
}
function toData(source) {
  try {
    return source.document.toJS({ maxAliasCount: maxAliases });
  } catch (error) {
    if (error instanceof ReferenceError) throw unreadable(source.path, firstLine(error.message));
    if (error instanceof RangeError) throw unreadable(source.path, "its values are nested too deep");
    throw error;
  }
}
function unreadable(path, reason, place = {}) {
  return new UserError(`Cannot read ${path}: ${reason}`, {
    code: "settings_invalid",
    location: { file: path, ...place }
  });
}
function firstLine(message) {
  return message.split("\n", 1)[0] ?? message;
}
async function completeCluster(source, name, raw, files, options) {
  const config = toSources(source, ["clusters", name, "config"], raw.config);
  const wrongRule = findWrongRule(raw.permissions ?? []);
  if (wrongRule !== void 0) {
    const { index, message, hint } = wrongRule;
    throw settingsError(source, { path: ["clusters", name, "permissions", index], message, hint });
  }
  const { nodesFrom = files } = options;
  const nodes = raw.nodes === void 0 ? await findNodes(source, name, config, nodesFrom, options) : listNodes(raw.nodes);
  if (nodes.length === 0) throw settingsError(source, { path: ["clusters", name, "nodes"], message: "names no node" });
  return {
    name,
    ...raw,
    config,
    nodes,
    defaultBranchNodes: raw.nodes !== void 0 || nodesFrom === files ? nodes : (await discoverNodes(config, files, options)).nodes,
    findsNodes: raw.nodes === void 0,
    ...raw.maintenanceAddresses && { maintenanceAddresses: raw.maintenanceAddresses },
    factory: (raw.factory ?? "https://factory.talos.dev").replace(/\/+$/, ""),
    secrets: toSecrets(raw.secrets ?? {}),
    checks: await toChecks(source, name, raw.checks),
    approvals: { change: "environment", destroy: "environment", ...raw.approvals },
    onMerge: raw.onMerge ?? "plan",
    permissions: toPermissions(raw.permissions),
    snapshots: { recipients: [], beforeControlPlanes: true, ...raw.snapshots },
    operations: toOperations(raw.operations),
    ...raw.acceptDowntime && { acceptDowntime: true },
    windows: raw.windows ?? []
  };
}
var settingsWithTopf = ["topf", "secretsBundle", "variables", "todo"];
function toSources(source, path, raw) {
  const { patches = [], topf, generate, base = topf ?? generate?.secretsBundle } = raw;
  if (base === void 0) {
    throw settingsError(source, {
      path: [...path, "base"],
      message: "is missing",
      hint: "Set base, topf or generate."
    });
  }
  const isUnused = (key) => topf ? !settingsWithTopf.includes(key) : key === "secretsBundle" || key === "base" && generate;
  const unused = Object.keys(raw).find(isUnused);
  if (unused !== void 0) {
    const message = `can't be used together with ${topf ? "topf" : generate ? "generate" : "base"}`;
    throw settingsError(source, { path: [...path, unused], message, atKey: true });
  }
  const roleNames = { controlplane: "controlplane", worker: "worker", ...raw.roleNames };
  return { variables: {}, definitions: {}, ...raw, base, roleNames, patches: patches.map(toLayer) };
}
function toLayer(path) {
  return path.endsWith("?") ? { path: path.slice(0, -1), optional: true } : { path, optional: false };
}
function listNodes(raw) {
  return Object.entries(raw).map(([name, node]) => ({ name, variables: {}, ...node }));
}
async function findNodes(source, cluster, config, files, options) {
  const place = ["clusters", cluster, "config", "patches"];
  const patterns = config.patches.map((patch) => patch.path).filter((path) => path.includes("{node}"));
  if (patterns.length === 0 && config.topf === void 0) {
    throw settingsError(source, {
      path: ["clusters", cluster],
      message: "names no nodes",
      hint: "List them as nodes, or give a patch path with {node}, such as talos/nodes/{node}.yaml.j2.",
      atKey: true
    });
  }
  const { nodes, ambiguous, problem } = await discoverNodes(config, files, options);
  if (problem !== void 0) throw problem;
  const [twice] = ambiguous;
  if (twice !== void 0) {
    const message = `finds node ${twice.name} twice: ${twice.paths.join(", ")}`;
    throw settingsError(source, { path: place, message, hint: "Remove one of the files, or list the nodes." });
  }
  if (nodes.length === 0) {
    throw settingsError(source, { path: place, message: `finds no node: no file matches ${patterns.join(" or ")}` });
  }
  return nodes;
}
function toSecrets({ akeyless, ...others }) {
  return {
    commands: {},
    ...others,
    ...akeyless && { akeyless: { gateway: "https://api.akeyless.io", ...akeyless } }
  };
}
async function toChecks(source, cluster, raw = []) {
  if (raw.length === 0) return [];
  const { parseExpression } = await import("./check-expression-HP3H2PKH.mjs");
  return raw.map((check, index) => {
    const path = ["clusters", cluster, "checks", index];
    if (check.name !== void 0 && check.labelSelector !== void 0) {
      const message = "can't be used together with name";
      throw settingsError(source, { path: [...path, "labelSelector"], message, atKey: true });
    }
    const parsed = parseExpression(check.expr);
    if (parsed.kind === "invalid") {
      const { reason, line, column } = parsed;
      const place = column === void 0 ? "" : ` (${line === 1 ? "" : `line ${line}, `}column ${column} of the expression)`;
      const hint = "Write CEL that uses object, self or status, such as status.ceph.health in ['HEALTH_OK']";
      throw settingsError(source, {
        path: [...path, "expr"],
        message: `isn't a valid expression: ${reason}${place}`,
        hint
      });
    }
    return check;
  });
}

export {
  defaultSettingsPath,
  readSettings
};
