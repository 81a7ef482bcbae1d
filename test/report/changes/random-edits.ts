/** Random edits of three nodes' configs, with a model of the lines that each edit changes. */
import { isDeepStrictEqual } from "node:util";
import * as fc from "fast-check";
import { stringify } from "yaml";
import { nodeNames } from "./read-diffs.ts";

/** A config in which some values differ by node, and many lines are equal. */
function configOf(name: string) {
  const address = (network: string) => [`${network}.${name.at(-1)}/24`];
  const vlan = (vlanId: number) => ({ vlanId, addresses: address(`10.${vlanId}.0`), mtu: 1500 });
  const host = (id: string) => `[host.${id}]\n  skip_verify = false\n  retries = 3\n  pull = true\n  push = true\n`;
  const file = (path: string, content: string) => ({ op: "create", path, content });
  const interfaces: Record<string, unknown>[] = [
    { interface: "eth0", addresses: address("192.0.2"), mtu: 1500, vlans: [20, 30, 40].map(vlan) },
    { interface: "eth1", addresses: address("198.51.100"), mtu: 1500 },
  ];
  return {
    machine: {
      certSANs: ["127.0.0.1", `${name}.example.test`, "cluster.example.test"],
      files: [file("/var/hosts.toml", ["a", "b", name, "d"].map(host).join("")), file("/var/own.toml", host(name))],
      network: { interfaces },
      nodeAnnotations: { rack: name, tier: "gold", owner: "home" },
      nodeLabels: { zone: name, region: "home" },
    },
  };
}

type Config = ReturnType<typeof configOf>;
type Item = Record<string, unknown> | string;

/** What the edits did to one node. */
export interface Outcome {
  readonly live: Config;
  readonly desired: Config;
  /** The lines that must have a sign. */
  readonly changed: string[];
  /** The lines that may have a sign, because one of two swapped items has to move. */
  readonly moved: string[];
  /** The lines of each added or removed list item. */
  readonly items: (readonly string[])[];
}

interface Choice {
  readonly position: number;
  /** Makes the new value: the node's name if it differs by node, and otherwise `shared`. */
  readonly word: string;
}

type Edit = (outcome: Outcome, choice: Choice) => void;

/** Drops the indentation and the list dash of a line, which depend on where it is shown. */
export const bare = (line: string): string => line.replace(/^(.)\s*(- )?/, "$1");

function signed(sign: "+" | "-", value: unknown): readonly string[] {
  const lines = stringify(value).trimEnd().split("\n");
  return lines.map((line) => bare(sign + line));
}

function setValue({ changed }: Outcome, map: Record<string, unknown>, key: string, value: unknown): void {
  if (key in map) changed.push(...signed("-", { [key]: map[key] }));
  if (value === undefined) delete map[key];
  else {
    map[key] = value;
    changed.push(...signed("+", { [key]: value }));
  }
}

function recordItem(outcome: Outcome, sign: "+" | "-", item: Item | undefined): void {
  outcome.changed.push(...signed(sign, [item]));
  outcome.items.push(signed(sign, [item]));
}

function editsOfList(listOf: (config: Config) => Item[], create: (word: string) => Item): readonly Edit[] {
  const insert: Edit = (outcome, { position, word }) => {
    const list = listOf(outcome.desired);
    list.splice(position % (list.length + 1), 0, create(word));
    recordItem(outcome, "+", create(word));
  };
  const remove: Edit = (outcome, { position }) => {
    const list = listOf(outcome.desired);
    const index = position % list.length;
    // The model already has the edits within this item.
    if (!isDeepStrictEqual(list[index], listOf(outcome.live)[index])) return;
    recordItem(outcome, "-", list.splice(index, 1)[0]);
  };
  const swap: Edit = (outcome, { position }) => {
    const list = listOf(outcome.desired);
    const index = position % (list.length - 1);
    const pair = list.slice(index, index + 2);
    list.splice(index, 2, ...pair.toReversed());
    outcome.moved.push(...signed("-", pair), ...signed("+", pair));
  };
  return [insert, remove, swap];
}

const interfacesOf = ({ machine }: Config) => machine.network.interfaces;
const vlansOf = (config: Config) => interfacesOf(config)[0]?.["vlans"] as Record<string, unknown>[];
const pick = <One>(list: readonly One[], position: number) => list[position % list.length] as One;

const editLine =
  (file: number): Edit =>
  ({ desired, changed }, { position, word }) => {
    const item = pick(desired.machine.files, file);
    const lines = item.content.trimEnd().split("\n");
    const index = position % lines.length;
    // Editing a line twice would undo the model of the first edit.
    if (lines[index]?.includes("#")) return;

    changed.push(bare(`-${lines[index]}`), bare(`+${lines[index]} # ${word}`));
    item.content = `${lines.with(index, `${lines[index]} # ${word}`).join("\n")}\n`;
  };

const editMtu =
  (listOf: (config: Config) => Record<string, unknown>[]): Edit =>
  (outcome, { position, word }) =>
    setValue(outcome, pick(listOf(outcome.desired), position), "mtu", 9000 + word.charCodeAt(2));

const replaceFirstKey: Edit = (outcome, { position, word }) => {
  const list = interfacesOf(outcome.desired);
  const item = pick(list, position);
  setValue(outcome, item, "interface", undefined);
  setValue(outcome, item, "deviceSelector", { driver: word });
  list[position % list.length] = { deviceSelector: item["deviceSelector"], ...item };
};

const moveToLabels: Edit = (outcome, { position }) => {
  const { nodeAnnotations, nodeLabels } = outcome.desired.machine;
  const [key, value] = pick(Object.entries(nodeAnnotations), position);
  setValue(outcome, nodeAnnotations, key, undefined);
  setValue(outcome, nodeLabels, key, value);
};

const editZone: Edit = (outcome, { word }) => setValue(outcome, outcome.desired.machine.nodeLabels, "zone", `z${word}`);

const newVlan = (word: string) => ({ vlanId: 50, addresses: [`10.50.0.${word.charCodeAt(2)}/24`], mtu: 1500 });
const newLink = (word: string) => ({ interface: "eth9", addresses: [`10.9.0.${word.charCodeAt(2)}/24`], mtu: 1500 });

/**
 * The steps of a change, of which each picks at most one edit. Values are edited first, while the items are still in
 * their places. A list has only one step, because removing one item and inserting another is the same as editing it.
 */
const steps: readonly (readonly Edit[])[] = [
  [editLine(0)],
  [editLine(0)],
  [editLine(0), editLine(1)],
  [editMtu(vlansOf), editMtu(interfacesOf)],
  [moveToLabels],
  [editZone],
  editsOfList(
    ({ machine }) => machine.certSANs,
    (word) => `${word}.new.test`,
  ),
  editsOfList(vlansOf, newVlan),
  [replaceFirstKey, ...editsOfList(interfacesOf, newLink)],
];

/** For each step, the index of the chosen edit and the nodes that get it. */
type Change = readonly ({ edit: number; position: number; nodes: string[]; differsByNode: boolean } | null)[];

export const randomChange: fc.Arbitrary<Change> = fc.tuple(
  ...steps.map((edits) =>
    fc.option(
      fc.record({
        edit: fc.nat(edits.length - 1),
        position: fc.nat(15),
        nodes: fc.oneof(fc.constant(nodeNames), fc.subarray(nodeNames, { minLength: 1 })),
        differsByNode: fc.boolean(),
      }),
      { freq: 2 },
    ),
  ),
);

/** Applies a change to a node. */
export function applyChange(chosen: Change, name: string): Outcome {
  const outcome = { live: configOf(name), desired: configOf(name), changed: [], moved: [], items: [] };
  for (const [index, choice] of chosen.entries()) {
    if (!choice?.nodes.includes(name)) continue;
    steps[index]?.[choice.edit]?.(outcome, { ...choice, word: choice.differsByNode ? name : "shared" });
  }
  return outcome;
}
