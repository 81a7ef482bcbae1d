import { configsMissing } from "../../cluster/require-configs.ts";
import type { Layout } from "../layout.ts";

/** The layout with only versions in Git. Nodes keep their configs, which are managed manually or by another tool. */
export const versionsOnly: Layout = {
  setting: "versions",
  hasNodeList: false,
  isGenerated: false,
  listNodes: async () => ({ nodes: [], ambiguous: [] }),
  readLayers: (cluster) => Promise.reject(configsMissing(cluster)),
  listInputs: async ({ config: { versions } }) => Object.values(versions ?? {}).map(({ file }) => file),
};
