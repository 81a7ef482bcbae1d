/**
 * Type-checks CEL expressions with the variables that Talos declares. Nothing is evaluated.
 * See Talos v1.15.0, pkg/machinery/cel/celenv/celenv.go, and api/resource/definitions/ for the fields.
 */

import { type ASTNode, Environment } from "@marcbachmann/cel-js";
import { nearestName } from "../../shared/nearest-name.ts";
import { sizeConstants } from "../fields/parse-scalar.ts";
import type { Feature } from "../releases.ts";
import { requireFeature } from "./check-fields.ts";
import type { ConfigValue, ExpressionScope } from "./config-value.ts";

/** Maps a CEL type to the whitespace-separated names that have this type. */
type Declarations = Readonly<Record<string, string>>;

interface Scope {
  readonly variables: Declarations;
  /** The variables that older releases lack in this scope, and the feature that adds each. */
  readonly laterVariables?: ReadonlyMap<string, Feature>;
  readonly functions?: readonly string[];
  /** The type that the expression must return. Default: `bool`. */
  readonly result?: "double";
}

const types: Readonly<Record<string, Declarations>> = {
  Disk: {
    uint: "size io_size sector_size",
    bool: "readonly rotational cdrom",
    string: `model serial modalias wwid bus_path sub_system transport dev_path pretty_size uuid firmware_version
      device_mapper_name device_mapper_uuid device_mapper_kind`,
    "list<string>": "secondary_disks symlinks",
  },
  Volume: {
    uint: "size sector_size io_size block_size filesystem_block_size probed_size partition_index offset",
    string: `name uuid label partition_uuid partition_type partition_label type device_path parent dev_path
      parent_dev_path pretty_size`,
  },
  Link: {
    bytes: "hardware_addr permanent_addr broadcast_addr",
    uint: "index link_index flags mtu master_index",
    int: "type speed_megabits port duplex operational_state",
    bool: "link_state",
    string: `kind slave_kind bus_path pciid driver driver_version firmware_version product_id vendor_id product vendor
      alias queue_disc`,
    "list<string>": "alt_names",
    dyn: "vlan bridge_master bond_master vrf_master wireguard veth mac_vlan vxlan",
  },
};

const laterFields = new Map<string, Feature>([
  ["disk.symlinks", "selects-by-symlink"],
  ["volume.offset", "selects-by-offset"],
  ["disk.firmware_version", "selects-by-firmware"],
  ["disk.device_mapper_name", "selects-virtual-devices"],
  ["disk.device_mapper_uuid", "selects-virtual-devices"],
  ["disk.device_mapper_kind", "selects-virtual-devices"],
  ["link.mac_vlan", "selects-virtual-devices"],
  ["link.vxlan", "selects-virtual-devices"],
]);

const units = sizeConstants.join(" ");
const classes = "Besteffort Burstable Guaranteed Podruntime System";
const glob = "glob(string, string): bool";
/** Standard CEL that the library lacks. */
const missingFunctions = ["int(uint): int", "matches(string, string): bool"];
const pressures = ["avg10", "avg60", "avg300", "total"].flatMap((span) => [`some_${span}`, `full_${span}`]);
/** Names each metric and its derivative, such as `memory_some_avg10 d_memory_some_avg10`. */
const metrics = (prefix: string, names: string[]) =>
  names.map((name) => `${prefix}_${name} d_${prefix}_${name}`).join(" ");

const scopes: Readonly<Record<ExpressionScope, Scope>> = {
  diskSelector: {
    variables: { Disk: "disk", bool: "system_disk", uint: units },
    functions: [glob],
  },
  volumeSelector: {
    variables: { Disk: "disk", Volume: "volume", bool: "system_disk", "optional<bool>": "boot_disk", uint: units },
    laterVariables: new Map([
      ["system_disk", "selects-by-boot-disk"],
      ["boot_disk", "selects-by-boot-disk"],
    ]),
  },
  memberSelector: {
    variables: { Disk: "disk", Volume: "volume", string: "volume_id", bool: "system_disk", uint: units },
    functions: [glob],
  },
  linkSelector: { variables: { Link: "link" }, functions: [glob, "mac(bytes): string"] },
  oomTrigger: {
    variables: {
      double: metrics("memory", pressures),
      "map<int, double>": metrics("qos_memory", [...pressures, "current", "peak", "max"]),
      "google.protobuf.Duration": "time_since_trigger",
      int: classes,
      uint: units,
    },
    functions: ["multiply_qos_vectors(map<int, double>, map<int, double>): double"],
  },
  oomRanking: {
    variables: {
      "optional<uint>": "memory_max memory_current memory_peak",
      string: "path",
      int: `class ${classes}`,
      uint: units,
    },
    result: "double",
  },
};

const environments: Partial<Record<ExpressionScope, Environment>> = {};

/** Type-checks the CEL expressions that the rules collected, and reports each problem on its value. */
export function checkExpressions(expressions: ReadonlyMap<ConfigValue, ExpressionScope>): void {
  for (const [value, scope] of expressions) {
    environments[scope] ??= createEnvironment(scopes[scope]);
    checkExpression(value, environments[scope], scopes[scope]);
  }
}

function createEnvironment({ variables, functions = [] }: Scope): Environment {
  const environment = new Environment({
    homogeneousAggregateLiterals: false,
    enableOptionalTypes: true,
    limits: { maxAstNodes: 2000 },
  });

  for (const [name, fields] of Object.entries(types)) environment.registerType(name, { fields: typesByName(fields) });
  for (const [name, type] of Object.entries(typesByName(variables))) environment.registerVariable(name, type);
  for (const signature of [...missingFunctions, ...functions]) environment.registerFunction(signature, () => undefined);
  // The library can't compare optional values, as in `boot_disk == optional.of(true)`.
  environment.registerOperator("optional<bool> == optional<bool>", () => undefined);
  return environment;
}

function typesByName(declarations: Declarations): Record<string, string> {
  return Object.fromEntries(
    Object.entries(declarations).flatMap(([type, names]) => names.split(/\s+/).map((name) => [name, type])),
  );
}

/**
 * Type-checks one expression.
 *
 * The library's messages quote the expression, so only the position is taken from them.
 */
function checkExpression(value: ConfigValue, environment: Environment, scope: Scope): void {
  const { type, error } = environment.check(value.text);
  const result = scope.result ?? "bool";
  if (error === undefined) {
    if (type !== result && type !== "dyn") value.error("expression_invalid", `must return a ${result}`);
    const parsed = environment.parse(value.text);
    parsed.check(); // Adds the types to the nodes.
    for (const node of descendants(parsed.ast)) checkNode(value, node, scope);
    return;
  }

  const start = error.range?.start ?? 0;
  if (error.name === "ParseError") {
    report(value, "a syntax error", start);
  } else if (/unknown_variable|no_such_key/.test(error.code)) {
    const name = value.text.slice(start).replace(/\W.*/s, "");
    report(value, "an unknown name", start, suggestName(name, scope));
  } else {
    report(value, "an unknown function or mismatched types", start, numberHint);
  }
}

const numberHint = "Use the same type on both sides. Sizes are unsigned: write 10u * GB.";

function report(value: ConfigValue, problem: string, offset: number, hint?: string): void {
  value.error("expression_invalid", `has ${problem} at character ${offset + 1}`, hint);
}

function suggestName(name: string, { variables }: Scope): string | undefined {
  const names = Object.entries(typesByName(variables)).flatMap(([variable, type]) => [
    variable,
    ...Object.keys(typesByName(types[type] ?? {})),
  ]);
  const nearest = nearestName(name, names);
  return nearest && `Did you mean ${nearest}?`;
}

function descendants(part: unknown): readonly ASTNode[] {
  if (Array.isArray(part)) return part.flatMap(descendants);
  return isNode(part) ? [part, ...descendants(part.args)] : [];
}

const isNode = (part: unknown): part is ASTNode => typeof part === "object" && part !== null && "op" in part;

/** Extensions of the library that Talos doesn't have. */
const extraMethods =
  /^(lowerAscii|upperAscii|trim|split|join|substring|indexOf|lastIndexOf|hex|base64|json|string|at|bind)$/;

/** Reports what the library accepts and Talos refuses. */
function checkNode(value: ConfigValue, node: ASTNode, { laterVariables }: Scope): void {
  if (node.op === "." || node.op === "id") {
    const name = value.text.slice(node.start, node.end);
    const feature = laterFields.get(name) ?? laterVariables?.get(name);
    if (feature !== undefined) requireFeature(value, feature, `with ${name}`);
  }
  if (node.op === "rcall" && extraMethods.test(node.args[0])) report(value, "an unknown function", node.start);
  if (node.op === "<" || node.op === "<=" || node.op === ">" || node.op === ">=") {
    const [left, right] = node.args.map(numericTypeOf);
    if (left && right && left !== right) report(value, "mismatched types", node.start, numberHint);
  }
}

function numericTypeOf(operand: ASTNode): string | undefined {
  const type = "checkedType" in operand ? String(operand.checkedType) : "";
  return /^(u?int|double)$/.test(type) ? type : undefined;
}
