import { findNodeFiles } from "../find-node-files.ts";
import type { Layout } from "../layout.ts";

/** The layout whose base is generated from `talosctl gen config` options in the settings. It is never detected. */
export const genConfig: Layout = {
  setting: "generate",
  hasNodeList: false,
  isGenerated: true,
  listNodes: findNodeFiles,
  readLayers: async (...args) => (await import("./read-generated-layers.ts")).readGeneratedLayers(...args),
  listInputs: async () => [],
};
