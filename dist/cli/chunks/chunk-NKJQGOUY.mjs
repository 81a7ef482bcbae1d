import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  errorLines,
  errorObject,
  formatNote
} from "./chunk-CACFDJAI.mjs";
import {
  paint
} from "./chunk-RMW5XAXI.mjs";
import {
  openContext
} from "./chunk-HI4CP3AN.mjs";
import {
  checkStores,
  desireNodes
} from "./chunk-2CK5HYML.mjs";
import {
  identifyNodes,
  selectNodes,
  templateNotes
} from "./chunk-NX4RGMCM.mjs";
import {
  discoverNodes
} from "./chunk-M6YPHHBI.mjs";

// src/cli/io/check-cluster.ts
async function checkCluster(call, cluster, repository) {
  const { output, args } = call;
  const context = await openContext(call, cluster, repository);
  const selectors = args.length === 0 ? ["all"] : args;
  const nodes = selectNodes(cluster.name, await identifyNodes(cluster, context), selectors);
  const built = await desireNodes(cluster, nodes, context, {
    concurrency: 8,
    onRendered: (node) => output.progress(`rendered ${node}`)
  });
  const notes = [...templateNotes(cluster, context), ...await strayFiles(cluster, repository)];
  return { cluster: cluster.name, nodes: built.map((node) => withStoreNotes(node, cluster)), notes };
}
function withStoreNotes(node, { secrets }) {
  if (node.kind === "failed") return node;
  const { config, notes } = node.desired;
  return { ...node, desired: { ...node.desired, notes: [...notes, ...checkStores(config, secrets)] } };
}
async function strayFiles(cluster, { files }) {
  const listed = new Set(cluster.nodes.map((node) => node.fileName ?? node.name));
  const { nodes } = await discoverNodes(cluster.config, files);
  return nodes.filter(({ name, fileName = name }) => !listed.has(fileName)).map(({ name }) => ({
    code: "node_unlisted",
    severity: "warning",
    message: `There is ${cluster.config.topf ? "an entry" : "a patch"} for ${name}, but cluster ${cluster.name} doesn't list that node`,
    hint: "Add it to nodes, or remove the file."
  }));
}
function hasFailed(node) {
  return node.kind === "failed" || node.desired.notes.some(({ severity }) => severity === "error");
}
function notesOf(node) {
  return node.kind === "built" ? node.desired.notes : [];
}
function describeFinding({ cluster, nodes, notes }) {
  return {
    cluster,
    nodes: nodes.map(
      (node) => node.kind === "built" ? { name: node.name, ok: !hasFailed(node), notes: node.desired.notes } : { name: node.name, ok: false, error: errorObject(node.error) }
    ),
    notes
  };
}
function formatFinding({ cluster, nodes, notes }, color, passed = "ok") {
  const details = (node) => {
    const notes2 = notesOf(node).map((note) => formatNote(note, color));
    return (node.kind === "failed" ? errorLines(node.error, { color, stack: false }) : notes2).join("\n");
  };
  const state = (node) => hasFailed(node) ? paint("failed", "red", { color }) : paint(passed.padEnd(6), "green", { color });
  const lines = nodes.flatMap((node, index) => {
    const next = nodes[index + 1];
    const text = details(node);
    const isShared = text === "" || next !== void 0 && details(next) === text;
    return [`  ${state(node)}  ${node.name}`, ...indent(isShared ? [] : [text])];
  });
  return `${[`${cluster}:`, ...lines, ...notes.map((note) => `  ${formatNote(note, color)}`)].join("\n")}
`;
}
function indent(lines) {
  return lines.flatMap((line) => line.split("\n")).map((line) => `          ${line}`);
}

export {
  checkCluster,
  hasFailed,
  notesOf,
  describeFinding,
  formatFinding
};
