import { configsMissing } from "../../cluster/require-configs.ts";
import type { Layout } from "../layout.ts";

/** Git has only the versions. Each node keeps its config, which another tool or a person has written. */
export const versionsOnly: Layout = {
  setting: "versions",
  hasNodeList: false,
  isGenerated: false,
  listNodes: async () => ({ nodes: [], ambiguous: [] }),
  readLayers: (cluster) => Promise.reject(configsMissing(cluster)),
  listInputs: async ({ config: { versions } }) => Object.values(versions ?? {}).map(({ file }) => file),
};
