/**
 * Proposes a value for each template variable, based on what the repository's recipe (a task or script) passes.
 *
 * For example, if the recipe passes `ROLE=worker` for workers and `ROLE=controlplane` for the others, the value is
 * `{{ node.role }}`. A variable without such a rule is set per node, and an unknown value becomes a TODO.
 */
import { Scalar } from "yaml";
import type { Definition } from "../../cluster/cluster.ts";
import { entriesAt, readData } from "../../recipes/read-data.ts";
import type { Layer } from "../../recipes/trace.ts";
import { findInputs } from "../../templates/jinja/index.ts";
import { assumeValue } from "./assume-values.ts";
import type { NodeBuild } from "./find-builds.ts";

type Node = NodeBuild & { readonly schematic: Layer | undefined };

/** One use of a template variable in one of a node's layers. */
interface Use {
  /** `variables` are read as `ENV.NAME`. `definitions` are top-level names, from `minijinja-cli -D`. */
  readonly section: "variables" | "definitions";
  readonly name: string;
  readonly node: Node;
  readonly file: string;
  /** The value that the recipe passes. It can contain marks (see `Trace`). */
  readonly passed: string | undefined;
  /** `passed`, converted to a template for the settings. Undefined if the value is unknown. */
  readonly value: string | undefined;
}

/**
 * Proposes the variables, definitions and data files that the templates need.
 *
 * In the result, `byNode` has the variables that differ between nodes. `config` has a TODO for each unknown value.
 * An offline diff uses `assumed` instead, which has a stand-in for such a value, unless its name is in `unset`.
 * @param options.isGuess there is no recipe, so shared values come from naming conventions
 * @param options.defined the names that `.minijinja.toml` already defines
 */
export function proposeValues(
  nodes: readonly Node[],
  { isGuess, defined }: { readonly isGuess: boolean; readonly defined: readonly string[] },
) {
  const dataFiles = nodes.flatMap(listDataFilesByLayer);
  const questions: string[] = [];
  if (new Set(dataFiles.map(String)).size > 1) {
    questions.push("The recipe passes different data files to its templates. Check definitionFiles.");
  }

  const config = { variables: new Map<string, unknown>(), definitions: new Map<string, unknown>() };
  const assumed = { variables: new Map<string, unknown>(), definitions: new Map<string, unknown>() };
  const byNode = new Map<string, Record<string, string>>();
  const allUses = nodes.flatMap((node) =>
    node.layers.concat(node.schematic ?? []).flatMap((layer) => findUses(layer, node, defined)),
  );
  for (const group of Map.groupBy(allUses, ({ section, name }) => `${section}.${name}`).values()) {
    const uses = group.map((use) => (isFlagOff(use, group) ? { ...use, value: "" } : use));
    const [first] = uses;
    if (first === undefined) continue;

    const { section, name } = first;
    const value = isGuess ? conventionalValue(name) : sharedValue(name, uses);
    if (value !== undefined) {
      config[section].set(name, value);
      assumed[section].set(name, value);
    } else if (section === "variables" && hasOneValuePerNode(uses)) {
      // The settings have per-node variables, but no per-node definitions.
      for (const use of uses) byNode.set(use.node.name, { ...byNode.get(use.node.name), [name]: use.value ?? "" });
    } else {
      config[section].set(name, todoValue(uses.find((use) => use.value === undefined) ?? first));
      assumed[section].set(name, assumeForOfflineDiff(first, uses));
    }

    if (uses.some((use) => /^v?\d+\.\d+\.\d+$/.test(use.value ?? ""))) {
      questions.push(
        `${name} is a copy of the version in the recipe and won't follow its updates. Read it from a file with files['path'].`,
      );
    }
  }

  const variables = Object.fromEntries(config.variables);
  const definitions = Object.fromEntries(config.definitions);
  return {
    config: { variables, definitions, definitionFiles: [...new Set(dataFiles.flat())] },
    assumed: { variables: withoutUnset(assumed.variables), definitions: withoutUnset(assumed.definitions) },
    unset: [...assumed.variables, ...assumed.definitions].flatMap(([name, value]) => (value === undefined ? name : [])),
    byNode,
    questions,
  };
}

/** Lists the readable data files of each layer that has any, with `{node}` in place of the node's name. */
function listDataFilesByLayer({ layers, name, trace }: Node): readonly string[][] {
  return layers.flatMap(({ template }) => {
    const readable = template?.dataFiles.filter((file) => readData(trace.texts, file)) ?? [];
    return readable.length > 0 ? [readable.map((file) => file.replace(`/${name}.`, "/{node}."))] : [];
  });
}

function withoutUnset(values: ReadonlyMap<string, unknown>) {
  return Object.fromEntries([...values].filter(([, value]) => value !== undefined));
}

/** Chooses an unknown variable's value for an offline diff: by naming convention, or by how the templates use it. */
function assumeForOfflineDiff({ name, section, node }: Use, uses: readonly Use[]): Definition | undefined {
  const convention = conventionalValue(name);
  const lacksSchematic = convention?.includes("schematic") && uses.some((use) => use.node.schematic === undefined);
  if (convention !== undefined && !lacksSchematic) return convention;

  const templates = [...new Set(uses.map(({ file }) => file))].map((file) => node.trace.texts.get(file)).join("\n");
  // Data that is piped in can define any name.
  const isPassed = uses.some(
    (use) => use.passed !== undefined || (section === "definitions" && use.node.unsimulatedSteps),
  );
  return assumeValue(name, templates, { isPassed });
}

/** Matches JSON that is also a Jinja literal, such as `true` or `["a", 1]`. */
const simpleJson = /^(true|false|[\d\s,:[\]{}]|"[\w ./:-]*")+$/;

function findUses({ file: layerFile, template }: Layer, node: Node, defined: readonly string[]): readonly Use[] {
  const { texts } = node.trace;
  const namesInDataFiles =
    template?.dataFiles.flatMap((dataFile) => entriesAt(readData(texts, dataFile)).map(([key]) => key)) ?? [];
  // A template may set a name in one branch only, so keep every definition that it mentions.
  const mentioned = [...(template?.definitions.keys() ?? [])]
    .map((name) => ({ kind: "definition", name: name.replace(/:$/, ""), file: layerFile }))
    .filter(({ name }) => texts.get(layerFile)?.includes(name));

  return [...mentioned, ...findInputs(layerFile, texts)].flatMap(({ kind, name, file }): Use[] => {
    if (kind === "variable") {
      const passed = template?.variables.get(name) ?? implicitValue(name, texts.get(file) ?? "", node);
      return [{ section: "variables", name, node, file, passed, value: toSetting(passed, node) }];
    }
    if (kind !== "definition") return [];

    // A typed definition, `-D name:=value`, is stored under `name:`.
    const typed = template?.definitions.get(`${name}:`);
    if (typed !== undefined) {
      const value = simpleJson.test(typed) ? `{{ ${typed} }}` : undefined;
      return [{ section: "definitions", name, node, file, passed: typed, value }];
    }

    const passed = template?.definitions.get(name);
    const isDefinedElsewhere = defined.includes(name) || namesInDataFiles.includes(name);
    if (passed === undefined && isDefinedElsewhere) return [];
    return [{ section: "definitions", name, node, file, passed, value: toSetting(passed, node) }];
  });
}

/** Captures the key of a line that only prints a variable: `token` in `token: "{{ ENV.TOKEN }}"`. */
const keyWithPlainVariable = /^ *(\w+): *(["']?)\{\{ *ENV(\.\w+|\[["']\w+["']\]) *\}\}\2 *$/;

/**
 * Infers a variable that the recipe doesn't set: the role for `MACHINE_TYPE`, or an `env://` reference for a
 * credential. A reference only works if the template prints it unchanged.
 */
function implicitValue(name: string, template: string, { role }: Node): string | undefined {
  const fields = template
    .split("\n")
    .filter((line) => line.split(/\W/).includes(name))
    .map((line) => keyWithPlainVariable.exec(line)?.[1] ?? "other");
  if (name === "MACHINE_TYPE" && fields.join() === "type") return role;
  const isCredential = (field: string) => /^(crt|key|token|id|secret|password|\w+EncryptionSecret)$/.test(field);
  return fields.length > 0 && fields.every(isCredential) ? `env://${name}` : undefined;
}

/** Checks whether the recipe sets a flag only for other nodes, and the template can't tell unset from empty. */
function isFlagOff({ name, file, node, passed }: Use, uses: readonly Use[]): boolean {
  // For example, `FLAG is defined`, `FLAG | default(…)` or `FLAG == ""`.
  const testForUnset = new RegExp(`${name.replace(/\W/g, ".")}\\W*(is |default|d\\(|,|[=!]= *["']{2})`);
  if (passed !== undefined || testForUnset.test(node.trace.texts.get(file) ?? "")) return false;
  return uses.some((other) => other.file === file && other.value === "true");
}

/** Converts a passed value to a template for the settings. Returns undefined if any part of the value is unknown. */
function toSetting(passed: string | undefined, { trace, schematic }: Node): string | undefined {
  if (!passed) return passed;

  return trace.replace(passed, (mark) => {
    if (mark.kind === "lookup") return `{{ ${mark.expression} }}`;
    return mark.kind === "schematic" && mark.layer.file === schematic?.file ? "{{ node.schematic }}" : undefined;
  });
}

/** The template to propose for a variable whose name matches `pattern`. */
interface Convention {
  readonly pattern: RegExp;
  readonly template: string;
  /** The value that a recipe must pass for the template to fit. Without it, the template is only used as a guess. */
  readonly valueFor?: (node: Node) => string | undefined;
}

/** Builds the conventions for a flag that is passed as text (`true` or empty), or as a typed boolean. */
const roleFlag = (pattern: RegExp, role: string): readonly Convention[] => [
  {
    pattern,
    template: `{{ 'true' if node.role == '${role}' else '' }}`,
    valueFor: (node) => node.role && (node.role === role ? "true" : ""),
  },
  { pattern, template: `{{ node.role == '${role}' }}`, valueFor: (node) => node.role && `{{ ${node.role === role} }}` },
];

/** The meanings of common variable names. They keep the settings correct for roles that the cluster adds later. */
const conventions: readonly Convention[] = [
  ...roleFlag(/^(IS_?)?(CONTROLLER|CONTROL_?PLANE|CP|MASTER)$/i, "controlplane"),
  ...roleFlag(/^(IS_?)?WORKER$/i, "worker"),
  { pattern: /^(TALOS_)?SCHEMATIC(_ID)?$/i, template: "{{ node.schematic }}" },
  { pattern: /^((NODE|MACHINE)_?(ROLE|TYPE)|ROLE)$/i, template: "{{ node.role }}", valueFor: (node) => node.role },
  { pattern: /^(NODE|NODE_?NAME|HOSTNAME)$/i, template: "{{ node.name }}", valueFor: (node) => node.name },
  { pattern: /^NODE_(IP|ADDRESS)$/i, template: "{{ node.address }}" },
];

function conventionalValue(name: string): string | undefined {
  return conventions.find(({ pattern }) => pattern.test(name))?.template;
}

/** Finds one value or expression that is right for all nodes, if there is one. */
function sharedValue(name: string, uses: readonly Use[]): string | undefined {
  if (!hasOneValuePerNode(uses)) return undefined;

  const convention = conventions.find(
    ({ pattern, valueFor }) => pattern.test(name) && uses.every(({ node, value }) => valueFor?.(node) === value),
  );
  if (convention !== undefined) return convention.template;
  if (uses.every(({ node, value }) => value === node.name)) return "{{ node.name }}";
  if (new Set(uses.map(({ value }) => value)).size === 1) return uses[0]?.value;

  const isAboutRole =
    /CONTROL|WORKER|ROLE|TYPE/i.test(name) &&
    uses.every(({ node, value }) => node.role && /^[\w-]*$/.test(value ?? ""));
  if (!isAboutRole || !hasOneValuePerRole(uses)) return undefined;

  const valueFor = (role: string) => uses.find(({ node }) => node.role === role)?.value;
  return `{{ '${valueFor("controlplane")}' if node.role == 'controlplane' else '${valueFor("worker")}' }}`;
}

const hasOneValuePerNode = (uses: readonly Use[]) => dependsOnlyOn("name", uses);
const hasOneValuePerRole = (uses: readonly Use[]) => dependsOnlyOn("role", uses);

/** Checks that all values are known, and equal for nodes with the same name or role. */
function dependsOnlyOn(key: "name" | "role", uses: readonly Use[]): boolean {
  const lastValues = new Map(uses.map(({ node, value }) => [node[key], value]));
  return uses.every(({ node, value }) => value !== undefined && value === lastValues.get(node[key]));
}

/** Creates an empty YAML value, with a comment that says where it is needed. */
function todoValue({ file, passed, value, node }: Use): Scalar {
  const recipe = node.trace.blame(passed ?? "");
  const subject = recipe === undefined ? "The recipe" : `The recipe ${recipe}`;
  const source =
    value === undefined ? `takes it from: ${node.trace.describe(passed ?? "")}` : "passes different values";
  return Object.assign(new Scalar(null), {
    comment: ` TODO: ${file} uses it${passed === undefined ? "" : `. ${subject} ${source}`}`,
  });
}
