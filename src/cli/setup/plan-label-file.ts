import { labelColor } from "../../adapters/github/configure-repository.ts";
import { readTexts } from "../../desired/layouts/read-texts.ts";
import type { CommandCall } from "../terminal/command.ts";
import type { SetupState } from "./setup-state.ts";
import type { SetupStep } from "./setup-step.ts";

/** Matches the usual paths of label lists, as used by label sync actions and the Settings app. */
const usualPath = /^(\.github\/(?!workflows\/).*label.*|\.?labels|\.github\/settings)\.(ya?ml|json|toml)$/i;

/** Matches a label's color, which distinguishes a label list from a file that only assigns labels. */
const colorKey = /\bcolor["']? *[:=]/;

/** Plans a manual step to add our labels to the label list, because a label sync can delete unlisted labels. */
export async function planLabelFile(
  { signal }: CommandCall,
  { files }: SetupState,
  names: readonly string[],
): Promise<readonly SetupStep[]> {
  const paths = (await files.list("", { signal })).filter((path) => usualPath.test(path));
  const lists = [...(await readTexts({ files, signal }, paths))].filter(([, text]) => colorKey.test(text));

  const words = new Set(lists.flatMap(([, text]) => text.replace(/^\s*#.*/gm, "").match(/[\w/-]+/g) ?? []));
  const missing = names.filter((name) => !words.has(name));
  if (lists.length === 0 || missing.length === 0) return [];

  const title = `Add the missing labels to ${lists.map(([path]) => path).join(" or ")}, or your label sync may delete them`;
  return [{ title, manual: `Add an entry with the color ${labelColor} for each of: ${missing.join(", ")}.` }];
}
