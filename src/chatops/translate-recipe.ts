/**
 * Translates the `just` recipes that are common in home-ops repositories to our commands.
 *
 * Translations are only suggested and never run, because our commands do more. See docs/guides/from-just.md.
 */

export type Translation =
  { readonly kind: "command"; readonly words: readonly string[] } | { readonly kind: "none"; readonly hint: string };

/** The equivalent command and flags for each recipe that takes a node. */
const nodeRecipes: ReadonlyMap<string, readonly [string, ...string[]]> = new Map([
  ["apply-node", ["apply"]],
  ["gen-schematic-id", ["schematic"]],
  ["machine-controller", ["render"]],
  ["machine-image", ["schematic"]],
  ["machine-nvidia", ["render"]],
  ["machine-worker", ["render"]],
  ["reboot-node", ["reboot", "--mode", "powercycle"]],
  ["render-config", ["render"]],
  ["reset-node", ["reset"]],
  ["schematic-id", ["schematic"]],
  ["shutdown-node", ["shutdown"]],
  ["upgrade-node", ["upgrade", "--mode", "powercycle"]],
]);

/** Our stages for each stage of `just bootstrap`. An empty list means all stages. */
const stageRecipes: ReadonlyMap<string, readonly string[]> = new Map([
  ["base", ["wait", "namespaces", "resources", "crds"]],
  ["cluster", []],
  ["default", []],
  ["k8s", ["kubernetes"]],
  ["kube", ["kubernetes"]],
  ["nodes", ["talos"]],
  ["nodes-ready", ["wait"]],
]);

/** Hints for app-specific bootstrap recipes, which have no equivalent stage. */
const appRecipes: ReadonlyMap<string, string> = new Map([
  ["cnpg", "Keep that recipe, and run it after the bootstrap. It belongs to one app, so it has no stage."],
  ["rook-ceph-external", "Move the objects that its script creates to `bootstrap.resources` in the settings."],
]);

/**
 * Translates a recipe call to a command, keeping other words such as `--dry-run`.
 *
 * @param words the line's words, without `/talos`
 * @returns undefined if the line isn't a known recipe
 */
export function translateRecipe([name = "", ...rest]: readonly string[]): Translation | undefined {
  if (name === "bootstrap") return translateStages(rest);

  const [first = "", ...others] = rest;
  if (name === "download-image" && /^v\d+\.\d+\.\d+$/.test(first)) return command(name, "--version", first, ...others);

  const isInsecure = name === "apply-node" && rest.includes("--insecure");
  const recipe = isInsecure ? (["join"] as const) : nodeRecipes.get(name);
  if (recipe === undefined) return undefined;

  const [commandName, ...recipeFlags] = recipe;
  const nodePlaceholder = first === "" || first.startsWith("-") ? ["<node>"] : [];
  const userWords = rest.filter((word) => !(isInsecure && word === "--insecure"));
  const hasOwnMode = userWords.some((word) => word.startsWith("--mode"));
  return command(commandName, ...nodePlaceholder, ...userWords, ...(hasOwnMode ? [] : recipeFlags));
}

function translateStages(words: readonly string[]): Translation | undefined {
  const firstFlag = words.findIndex((word) => /^[-@]/.test(word));
  const stages = firstFlag === -1 ? words : words.slice(0, firstFlag);

  const [hint] = stages.flatMap((stage) => appRecipes.get(stage) ?? []);
  if (hint !== undefined) return { kind: "none", hint };
  if (!stages.some((stage) => stageRecipes.has(stage))) return undefined;

  const ours = stages.flatMap((stage) => stageRecipes.get(stage) ?? [stage]);
  return command("bootstrap", ...ours, ...words.slice(stages.length));
}

function command(...words: readonly string[]): Translation {
  return { kind: "command", words };
}
