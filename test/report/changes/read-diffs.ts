/** Plans edits of machine configs, and reads the rendered diffs back as an approver sees them. */
import { stringify } from "yaml";
import { compareConfigs } from "../../../src/diff/compare-configs.ts";
import { compareFile } from "../../../src/diff/files/compare-file.ts";
import type { NodeDiff } from "../../../src/diff/node-diff.ts";
import { createRedactor } from "../../../src/diff/redaction/create-redactor.ts";
import type { SafePlan } from "../../../src/diff/redaction/redacted.ts";
import { parseMachineConfig } from "../../../src/talos/tree/machine-config.ts";
import { node, plan } from "../../support/plans.ts";

export const nodeNames = ["cp1", "cp2", "cp3"];

/** A config as plain data, or as YAML. */
export interface Sides {
  readonly live: object | string;
  readonly desired: object | string;
}

const toYaml = (config: object | string) =>
  typeof config === "string" ? config : stringify(config, { aliasDuplicateObjects: false });

/** Plans three nodes, each with its own file. The live configs count as the default branch. */
export function planNodes(sidesOf: (name: string) => Sides, more: Partial<NodeDiff> = {}): SafePlan {
  const redactor = createRedactor({ hidesLiveOnlyText: true });
  const nodes = nodeNames.map((name) => {
    const sides = sidesOf(name);
    const parse = (config: Sides["live"]) => parseMachineConfig(toYaml(config), { file: `nodes/${name}.yaml` });
    const [live, desired] = [parse(sides.live), parse(sides.desired)];
    redactor.addSource(live, "trusted");
    redactor.addSource(desired, "proposed");

    const documents = compareConfigs(desired, live);
    const kind = documents.length === 0 ? "unchanged" : "changed";
    return { kind, node: node(name), documents, reboot: { kind: "none" }, notes: [], ...more } as NodeDiff;
  });
  return redactor.plan(plan(nodes));
}

/** Plans a diff per file, with one file for each node. A side without text doesn't have the file. */
export async function planFiles(sidesOf: (name: string) => Sides): Promise<SafePlan> {
  const files = nodeNames.map((name) => {
    const { live, desired } = sidesOf(name);
    const version = (config: Sides["live"]) =>
      config === "" ? undefined : { path: `${name}.yaml`, text: toYaml(config), kind: "config" as const };
    return compareFile({ base: version(live), head: version(desired) });
  });
  return createRedactor().plan(plan([], { mode: "offline", files: await Promise.all(files) }));
}

export interface ShownHunk {
  readonly header: string;
  /** Each line with its sign. */
  readonly lines: readonly string[];
}

export interface ShownSection {
  readonly title: string;
  readonly nodes: readonly string[];
  readonly isOpen: boolean;
  readonly hunks: readonly ShownHunk[];
}

/** Reads the diffs in a comment, a job summary or a check run. */
export function readMarkdown(text: string): readonly ShownSection[] {
  const sections = text.split(/(?=<details)/).filter((part) => part.includes("```diff"));
  return sections.map((section) => {
    const title = /<summary>(.*?)<\/summary>/.exec(section)?.[1]?.replace(/<.*?>/g, "") ?? "";
    const diff = [...section.matchAll(/^```diff\n(.*?)^```$/gms)].map(([, lines]) => lines).join("");
    return { title, nodes: nodesOf(title), isOpen: section.startsWith("<details open"), hunks: readHunks(diff) };
  });
}

/** Reads the diffs in the output of a terminal without colors. */
export function readTerminal(text: string): readonly ShownSection[] {
  const sections = text.split("\n\n").filter((part) => part.includes("\n@@ "));
  return sections.map((section) => {
    const [title = "", ...lines] = section.split("\n").filter((line) => !line.startsWith("--- "));
    return { title, nodes: nodesOf(title), isOpen: true, hunks: readHunks(`${lines.join("\n")}\n`) };
  });
}

function nodesOf(title: string): readonly string[] {
  return /^all 3 nodes/i.test(title) ? nodeNames : (title.match(/cp\d/g) ?? []);
}

function readHunks(diff: string): readonly ShownHunk[] {
  return diff.split(/^(?=@@ )/m).map((hunk) => {
    const [header = "", ...lines] = hunk.slice(0, -1).split("\n");
    return { header, lines };
  });
}
