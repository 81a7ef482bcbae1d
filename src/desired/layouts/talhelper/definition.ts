import type { Layout } from "../layout.ts";

/** talconfig.yaml lists the nodes and their patches, with variables from env files. */
export const talhelper: Layout = {
  setting: "talhelper",
  hasNodeList: true,
  isGenerated: true,
  detect: async (survey) => (await import("./propose-talhelper.ts")).proposeTalhelper(survey),
  listNodes: async (...args) => (await import("./read-talhelper-nodes.ts")).readTalhelperNodes(...args),
  readLayers: async (...args) => (await import("./read-talhelper-layers.ts")).readTalhelperLayers(...args),
  listInputs: async (...args) => (await import("./list-talhelper-inputs.ts")).listTalhelperInputs(...args),
};
