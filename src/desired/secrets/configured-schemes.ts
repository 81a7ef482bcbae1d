import { builtInSchemes } from "../../talos/references/find-references.ts";
import type { SecretSettings } from "../cluster/cluster.ts";

/** Lists the built-in schemes and those that the settings add. */
export function configuredSchemes({ file, commands }: SecretSettings): readonly string[] {
  return [...builtInSchemes, "ref+sops", ...(file ? ["file"] : []), ...Object.keys(commands)];
}
