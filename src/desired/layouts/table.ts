import type { ConfigSources } from "../cluster/cluster.ts";
import { baseAndPatches } from "./base-and-patches/definition.ts";
import { genConfig } from "./gen-config/definition.ts";
import type { Layout } from "./layout.ts";
import { talhelper } from "./talhelper/definition.ts";
import { topf } from "./topf/definition.ts";
import { versionsOnly } from "./versions/definition.ts";

/** The layouts that build configs. Each detects clusters independently, so this order only sorts the results. */
export const layouts: readonly Layout[] = [topf, baseAndPatches, talhelper, genConfig];

/** Returns the layout that the settings select. */
export function layoutOf(config: Pick<ConfigSources, "topf" | "talhelper" | "generate" | "versions">): Layout {
  if (config.versions) return versionsOnly;
  if (config.topf) return topf;
  if (config.talhelper) return talhelper;
  return config.generate ? genConfig : baseAndPatches;
}
