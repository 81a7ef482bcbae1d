import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  openContext,
  openRepository,
  readCluster
} from "./chunk-HI4CP3AN.mjs";
import {
  desireNodes
} from "./chunk-2CK5HYML.mjs";
import {
  identifyNodes,
  selectNodes,
  templateNotes
} from "./chunk-NX4RGMCM.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";

// src/cli/io/render-one-node.ts
async function renderOneNode(call, selector) {
  const repository = await openRepository(call);
  const cluster = await readCluster(call, repository, [selector]);
  const context = await openContext(call, cluster, repository);
  const nodes = selectNodes(cluster.name, await identifyNodes(cluster, context), [selector]);
  if (nodes.length !== 1) {
    throw new UserError(`Cannot render ${nodes.length} nodes at once`, {
      code: "input_invalid",
      hint: `Name one of ${nodes.map((node) => node.name).join(", ")}.`
    });
  }
  const rendered = await desireNodes(cluster, nodes, context, { concurrency: 1 });
  return { repository, cluster, rendered, templateNotes: templateNotes(cluster, context) };
}
function requireBuilt([node]) {
  if (node?.kind === "built") return node.desired;
  throw node?.error ?? new Error("rendering returned no node");
}

export {
  renderOneNode,
  requireBuilt
};
