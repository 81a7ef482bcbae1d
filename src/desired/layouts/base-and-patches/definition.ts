import { findNodeFiles } from "../find-node-files.ts";
import type { Layout } from "../layout.ts";

/** A whole config is in Git, with patches for it. Each file is plain YAML or a minijinja template. */
export const baseAndPatches: Layout = {
  setting: "base",
  hasNodeList: false,
  isGenerated: false,
  detect: async (survey) => (await import("./propose-base-and-patches.ts")).proposeBaseAndPatches(survey),
  listNodes: findNodeFiles,
  readLayers: async (...args) => (await import("./read-written-layers.ts")).readWrittenLayers(...args),
  listInputs: async () => [],
};
