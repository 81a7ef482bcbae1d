/** talos-chatops can't render talhelper's input, but it can use the configs that it generates. */
import { posix } from "node:path";
import { dataListAt, dataTextAt, readData } from "../../recipes/read-data.ts";
import { clusterFolder } from "../../recipes/recipe.ts";
import type { Texts } from "../../recipes/trace.ts";
import type { InlineValue } from "../../templates/jinja/index.ts";
import type { Proposal, ProposedNode } from "./proposal.ts";

export const generatorInput = /(^|\/)talconfig\.ya?ml$/;

/** Proposes a cluster for each talconfig. Skips `takenFolders`, which already have a cluster. */
export function proposeGenerated(texts: Texts, takenFolders: readonly string[]): readonly Proposal[] {
  return [...texts].flatMap(([file, text]) => {
    if (!generatorInput.test(file) || takenFolders.includes(file.replace(/[^/]+$/, ""))) return [];

    const variables = readData(texts, file.replace("talconfig.", "talenv."));
    const data = readData(new Map([[file, substitute(text, variables)]]), file);
    const name = literal(data, "clusterName");
    const folder = posix.dirname(file);
    const output = posix.join(folder, "clusterconfig");
    const nodes = dataListAt(data, "nodes").map(readNode);

    const todo: string[] = [];
    if (nodes.length === 0 || nodes.includes(undefined)) {
      todo.push(`Cannot read all node names in ${file}. List the nodes under nodes.`);
    }
    if (!name || text.includes("filenameTmpl")) todo.push("Check that base matches the names of the generated files.");

    const remarks = [
      `These settings use the configs generated from ${file}. To replace talhelper, run: talos-chatops migrate`,
      `After each change, run in ${folder}/: talhelper genconfig`,
      `Keep ${output}/ out of Git: it holds your keys. So the CLI works, but pull request plans don't.`,
      "For an offline diff, generate the configs in a second checkout too, then run: talos-chatops diff --base <folder>",
    ];
    const base = `${output}/${name ?? "CLUSTER"}-{node}.yaml`;
    return [
      {
        name: name ?? clusterFolder(file) ?? "main",
        remarks,
        config: { base, strict: true, todo },
        nodes: nodes.map((node, index) => node ?? unnamed(index)).concat(nodes.length ? [] : unnamed(0)),
      },
    ];
  });
}

function substitute(text: string, variables: InlineValue): string {
  return text.replace(/ENC\[AES256_GCM,.*?\]|\$\{(\w+)\}/g, (_, name) => dataTextAt(variables, name) ?? "(unknown)");
}

function readNode(node: InlineValue): ProposedNode | undefined {
  const name = literal(node, "hostname");
  const isControlPlane = /^(true|yes)$/i.test(dataTextAt(node, "controlPlane") ?? "");
  const address = dataTextAt(node, "ipAddress") === undefined ? name : literal(node, "ipAddress");
  return name === undefined ? undefined : { name, role: isControlPlane ? "controlplane" : "worker", address };
}

function unnamed(index: number): ProposedNode {
  return { name: `unknown-${index + 1}`, role: undefined, address: undefined };
}

/** Reads a plain name or address. Returns undefined for a variable, an encrypted value or a list of addresses. */
function literal(data: InlineValue, key: string): string | undefined {
  return /^[\w.:-]+$/.exec(dataTextAt(data, key) ?? "")?.[0];
}
