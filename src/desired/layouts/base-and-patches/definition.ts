import { findNodeFiles } from "../find-node-files.ts";
import type { Layout } from "../layout.ts";

/** The layout with a full base config and patches in Git. Each file is plain YAML or a minijinja template. */
export const baseAndPatches: Layout = {
  setting: "base",
  hasNodeList: false,
  isGenerated: false,
  detect: async (survey) => (await import("./propose-base-and-patches.ts")).proposeBaseAndPatches(survey),
  listNodes: findNodeFiles,
  readLayers: async (...args) => (await import("./read-written-layers.ts")).readWrittenLayers(...args),
  listInputs: async () => [],
};
