import { posix } from "node:path";
import { UserError } from "../../shared/errors.ts";
import type { RepositoryFiles } from "../cluster/repository-files.ts";

/**
 * Reads the settings file. Returns undefined if the repository has no settings.
 *
 * @throws UserError `settings_missing` if the file only exists under a similar name, such as `talos-chatops.yml`
 */
export async function readSettingsText(
  files: RepositoryFiles,
  path: string,
  { signal }: { readonly signal?: AbortSignal },
): Promise<string | undefined> {
  const text = await files.read(path, { signal });
  if (text !== undefined) return text;

  const folder = posix.dirname(path);
  const neighbors = await files.list(folder === "." ? "" : folder, { signal });
  const similar = neighbors.find((other) => other !== path && simplify(other) === simplify(path));
  if (similar === undefined) return undefined;

  throw new UserError(`Cannot find the settings: there is no ${path}, only ${similar}`, {
    code: "settings_missing",
    hint: `Rename ${similar} to ${path}.`,
    location: { file: similar },
  });
}

/** Removes what people get wrong in a file's name. Notepad adds `.txt`. */
function simplify(path: string): string {
  return path
    .toLowerCase()
    .replaceAll("_", "-")
    .replace(/(\.(ya?ml|txt)){1,2}$/, "");
}
