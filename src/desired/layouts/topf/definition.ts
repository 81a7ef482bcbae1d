import type { Layout } from "../layout.ts";

/** topf.yaml lists the nodes, and folders hold the patches for all nodes, a role or one node. */
export const topf: Layout = {
  setting: "topf",
  hasNodeList: true,
  isGenerated: true,
  detect: async (survey) => (await import("./propose-topf.ts")).proposeTopf(survey),
  listNodes: async (...args) => (await import("./read-topf-nodes.ts")).readTopfNodes(...args),
  readLayers: async (...args) => (await import("./read-topf-layers.ts")).readTopfLayers(...args),
  listInputs: async (...args) => (await import("./list-topf-inputs.ts")).listTopfInputs(...args),
};
