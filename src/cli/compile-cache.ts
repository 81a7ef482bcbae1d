import { enableCompileCache } from "node:module";
import { isAbsolute, join } from "node:path";

/**
 * Caches compiled code in the user's cache folder, to speed up the next start. Node's default folder is in /tmp,
 * where another user could plant code.
 */
export function useCompileCache(): void {
  const { XDG_CACHE_HOME, LOCALAPPDATA, HOME = "" } = process.env;
  const folder = XDG_CACHE_HOME || LOCALAPPDATA || join(HOME, ".cache");
  if (isAbsolute(folder)) enableCompileCache(join(folder, "talos-chatops"));
}
