import type { RenderContext } from "../../desired/config/open-render-context.ts";
import { talosFileKind } from "../../desired/config/talos-files.ts";
import { isCandidate, readTexts } from "../../desired/layouts/read-texts.ts";
import { isRecipeFile } from "../../desired/recipes/read-recipes.ts";
import type { Note } from "../../shared/errors.ts";
import { shortList } from "../../shared/plain-text.ts";

/**
 * Warns about the edited and new files that could change the settings, but that `init` ignores until they are staged.
 *
 * A secrets bundle or a talosconfig is never listed, because it may be a decrypted copy that must stay out of Git.
 * @param used the files that were read to render the nodes
 */
export async function noteUnstagedFiles(
  unstaged: readonly string[],
  used: ReadonlyMap<string, unknown>,
  workTree: Pick<RenderContext, "files" | "signal">,
): Promise<readonly Note[]> {
  const texts = await readTexts(workTree, unstaged.filter((path) => isCandidate(path) || used.has(path)).toSorted());
  const relevant = [...texts].flatMap(([path, text]) => {
    const kind = talosFileKind(path, text);
    const couldChangeSettings = kind !== undefined || isRecipeFile(path) || used.has(path);
    return couldChangeSettings && kind !== "secrets" ? path : [];
  });
  if (relevant.length === 0) return [];

  const message = `The settings ignore your unstaged changes in ${shortList(relevant, 10)}`;
  const hint = "If these files hold no secrets, stage them with git add and run init again.";
  return [{ code: "file_unstaged", severity: "warning", message, hint }];
}
