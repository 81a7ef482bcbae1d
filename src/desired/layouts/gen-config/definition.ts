import { findNodeFiles } from "../find-node-files.ts";
import type { Layout } from "../layout.ts";

/** A recipe passes patches to `talosctl gen config`. */
export const genConfig: Layout = {
  setting: "generate",
  hasNodeList: false,
  isGenerated: true,
  detect: async (survey) => (await import("./propose-gen-config.ts")).proposeGenConfig(survey),
  listNodes: findNodeFiles,
  readLayers: async (...args) => (await import("./read-generated-layers.ts")).readGeneratedLayers(...args),
  listInputs: async () => [],
};
