/** Some edits of a template or a JSON patch change no field, so the title of the file's diff has to mention them. */
import { describe, expect, it } from "vitest";
import { renderComment } from "../../../src/report/plan/render-comment.ts";
import { planFiles, readMarkdown, type Sides } from "./read-diffs.ts";

async function titleOf(sides: Sides): Promise<string | undefined> {
  return readMarkdown(renderComment(await planFiles(() => sides), {}).join(""))[0]?.title;
}

const [ifGpu, ifFast, endIf] = ["{% if gpu %}", "{% if fast %}", "{% endif %}"];
const [wipe, disk, newDisk] = ["    wipe: true", "    disk: /dev/sda", "    disk: /dev/sdb"];
const install = (...lines: string[]) => ["machine:", "  install:", ...lines, ""].join("\n");
const inlinePatch = (text: string) => `patches:\n  - |\n${text.replace(/^(?!\{%|$)/gm, "    ")}`;
const links = (...lines: string[]) => ["machine:", "  network:", "    interfaces:", ...lines, ""].join("\n");
const link = (name: string) => [`      - interface: ${name}`, "        dhcp: true"];
const features = (first: boolean, second: boolean) =>
  `machine:\n  features:\n${ifGpu}\n    kubePrism:\n      enabled: ${first}\n${endIf}\n    hostDNS:\n      enabled: ${second}\n`;
const manyLines = Array.from({ length: 2100 }, (_, index) => `    key${index}: a`);

const add = (path: string, value: string) => ({ op: "add", path: `/machine/${path}`, value });
const removeLabels = { op: "remove", path: "/machine/nodeLabels" };
const [addLabel, addName] = [add("nodeLabels/zone", "a"), add("certSANs/-", "a")];

describe("the title of a file's diff", () => {
  it.each([
    {
      name: "a line leaves a condition",
      live: install(disk, ifGpu, wipe, endIf),
      desired: install(newDisk, ifGpu, endIf, wipe),
    },
    {
      name: "a condition ends later",
      live: install(disk, ifGpu, endIf, wipe, "    a: 1", "    b: 2"),
      desired: install(newDisk, ifGpu, wipe, "    a: 1", "    b: 2", endIf),
    },
    {
      name: "a line leaves a condition that is edited",
      live: install(disk, ifGpu, wipe, endIf),
      desired: install(disk, wipe, ifFast, endIf),
    },
    {
      name: "a line moves to the other branch",
      live: install(disk, ifGpu, wipe, "{% else %}", endIf),
      desired: install(newDisk, ifGpu, "{% else %}", wipe, endIf),
    },
    {
      name: "a line of an inline patch leaves a condition",
      live: inlinePatch(install(disk, ifGpu, wipe, endIf)),
      desired: inlinePatch(install(newDisk, ifGpu, endIf, wipe)),
    },
    {
      name: "a line of a renamed list item leaves a condition",
      live: links("      - interface: eth0", ifGpu, "        mtu: 9000", endIf),
      desired: links("      - interface: eth1", "        mtu: 9000", ifGpu, endIf),
    },
    {
      name: "a line gets a comment, quotes and a new value as it leaves a condition",
      live: install(ifGpu, disk, endIf),
      desired: install(ifGpu, endIf, '    "disk": /dev/sdb # all nodes').replace("machine:", "machine: # why"),
    },
    {
      name: "a line leaves a condition that is written in YAML comments",
      live: install(disk, `# ${ifGpu}`, wipe, `# ${endIf}`),
      desired: install(newDisk, `# ${ifGpu}`, `# ${endIf}`, wipe),
    },
    {
      name: "a line leaves a condition that starts and ends in values",
      live: install(`${disk}${ifGpu}`, wipe, `    a: 1${endIf}`),
      desired: install(`${newDisk}${ifGpu}`, `    a: 1${endIf}`, wipe),
    },
    {
      name: "a list item takes the place of another one in a condition",
      live: links(ifGpu, ...link("eth0"), endIf, ...link("eth1")),
      desired: links(ifGpu, ...link("eth1"), endIf),
    },
    {
      name: "a template has too many edits to compare",
      live: install(ifGpu, wipe, endIf),
      desired: install(...manyLines, ifGpu, endIf, wipe),
    },
    {
      name: "a JSON patch has a new order",
      live: [removeLabels, addLabel, add("type", "init")],
      desired: [addLabel, removeLabels, add("type", "worker")],
    },
  ])("refers to the Git diff if $name", async (sides) => {
    expect(await titleOf(sides)).toMatch(/ changes?, plus changes in order or logic \(see the Git diff\)$/);
  });

  it.each([
    { name: "a condition is edited", live: install(ifGpu, wipe, endIf), desired: install(ifFast, wipe, endIf) },
    {
      name: "a condition is added",
      live: install(ifGpu, wipe, endIf, disk),
      desired: install(ifGpu, wipe, endIf, ifFast, disk, endIf),
    },
    {
      name: "lines are sorted within a condition",
      live: install(ifGpu, wipe, "    a: 1", endIf, disk),
      desired: install(ifGpu, "    a: 1", wipe, endIf, newDisk),
    },
    {
      name: "a comment moves",
      live: install(disk, ifGpu, "    # why", wipe, endIf),
      desired: install(newDisk, "    # why", ifGpu, wipe, endIf),
    },
    {
      name: "a line moves across a value that has a whole condition",
      live: install(disk, `    a: x${ifGpu}1{% else %}2${endIf}`),
      desired: install(`    a: x${ifGpu}1{% else %}2${endIf}`, newDisk),
    },
    { name: "two fields swap their values", live: features(true, false), desired: features(false, true) },
    {
      name: "a JSON patch gets another append",
      live: [removeLabels, addName],
      desired: [add("certSANs/-", "b"), removeLabels, addName],
    },
    {
      name: "a JSON patch loses one operation and gets another",
      live: [addLabel, removeLabels],
      desired: [removeLabels, addName],
    },
  ])("only counts the changes if $name", async (sides) => {
    expect(await titleOf(sides)).toMatch(/\d changes?$/);
  });
});

describe("a statement in a YAML comment", () => {
  const commentOf = async (sides: Sides) => renderComment(await planFiles(() => sides), {}).join("");

  it.each([
    { start: "# {% if @ %}", end: "# {% endif %}" },
    { start: "    a: 1 # {% if @ %}", end: "    b: 1 # {% endif %}" },
    { start: "# {% import '@' as values %}", end: "" },
    { start: "# {{ if .@ }}", end: "# {{ end }}" },
  ])("is more than a comment if it is edited: $start", async ({ start, end }) => {
    const withName = (name: string) => install(start.replace("@", name), wipe, end);
    expect(await commentOf({ live: withName("gpu"), desired: withName("fast") })).toContain("+1 −1 lines");
  });

  it("is mentioned, but never shown", async () => {
    const desired = install(newDisk, '# {% set wifi = "fig-Tree-44" %}');
    const comment = await commentOf({ live: install(disk), desired });
    expect(comment).toContain("1 change, plus changes in order or logic");
    expect(comment).not.toContain("Tree");
  });

  it("makes a move more than a change of formatting", async () => {
    const [start, end] = [`# ${ifGpu}`, `# ${endIf}`];
    const comment = await commentOf({ live: install(start, wipe, end), desired: install(start, end, wipe) });
    expect(comment).toContain("+1 −1 lines");
  });
});

it.each([
  { place: "a value", before: "", after: "" },
  { place: "an expression with several lines", before: "{{ b\n      ", after: " }}" },
])("a file can't multiply its text with a forged mark in $place", async ({ before, after }) => {
  const desired = install("    a: x{{ original }}", `    b: x${before}\uE0000\uE001${after}`);
  const comment = renderComment(await planFiles(() => ({ live: install(disk), desired })), {}).join("");
  expect(comment).toMatch(/^\+b: /m);
  expect(comment).not.toMatch(/^\+b: .*original/m);
});
