/** Imports the variables and kustomizations of the user's bootstrap recipe, which file names don't reveal. */
import { posix } from "node:path";
import type { RenderContext } from "../../desired/config/open-render-context.ts";
import type { Proposal } from "../../desired/layouts/proposal.ts";
import { readTexts } from "../../desired/layouts/read-texts.ts";
import { followRecipe, readRecipes, withoutComments } from "../../desired/recipes/read-recipes.ts";
import type { Recipe } from "../../desired/recipes/recipe.ts";
import { root as checkoutPath, type Texts, Trace } from "../../desired/recipes/trace.ts";
import { findInputs } from "../../desired/templates/jinja/index.ts";
import { type AppsLayout, findAppsLayout } from "../../operations/bootstrap/apps/find-layout.ts";
import { findVariables } from "../../operations/bootstrap/apps/find-variables.ts";
import { kustomizationNames } from "../../operations/bootstrap/apps/read-kustomization.ts";
import { isReference } from "../../talos/references/find-references.ts";

/**
 * Adds the `bootstrap` settings to a proposal.
 *
 * For example, a helmfile uses the variable `ZONE`. The recipe is only read and never run, so its value may be unknown:
 *
 * | The recipe has | `bootstrap.variables.ZONE` |
 * |---|---|
 * | `export ZONE=example.test` | `example.test` |
 * | `export ZONE=$(op read op://lab/site/zone)` | `op://lab/site/zone` |
 * | `export ZONE=$(hostname -d)` | none; a remark asks you to set it |
 */
export async function withBootstrap(proposal: Proposal, texts: Texts, context: RenderContext): Promise<Proposal> {
  // The file name is a dummy. Only the folder of `base` affects where the bootstrap files are searched for.
  const layout = await findAppsLayout({ config: { base: `${proposal.folder}config.yaml` } }, context.files);
  const paths = await context.files.list(layout.directory);
  const recipes = readRecipes(texts);

  const builds = findBuilds(paths, layout, recipes);
  const resources =
    builds.length > 0 ? [...layout.resources, ...new Set(builds.map(({ folder }) => folder))] : undefined;

  const used = await findUsedVariables(paths, layout, texts, context);
  const traces = used.size > 0 ? followApplyingRecipes(recipes, texts) : [];
  const values = [...used.keys()].map((name) => [name, findValue(name, traces, layout)] as const);
  const { known, unknown = [] } = Object.groupBy(values, ([, value]) => (value === undefined ? "unknown" : "known"));

  const losses = [
    ...unknown.map(([name]) => `${name}, which ${used.get(name)} uses. Set it in bootstrap.variables.`),
    ...builds.flatMap(({ folder, assigned }) =>
      assigned.map((name) => `${name}, which the recipe sets only for ${folder}. Check that its secrets can be read.`),
    ),
  ];
  return {
    ...proposal,
    remarks: [...proposal.remarks, ...losses.map((loss) => `Not imported: ${loss}`)],
    bootstrap: resources || known ? { resources, variables: known && Object.fromEntries(known) } : undefined,
  };
}

const buildCommand = /\b(?:kustomize|kubectl) .*/g;
const assignedVariable = /(?<= )[A-Z][A-Z_]*(?==)/g;

const segmentStart = `(?<=[/ "'])`;
const subfolders = String.raw`(?:/[\w.-]+)*`;
/** In `kustomize build`, the first word is the program, not the folder. */
const notTheProgram = "(?! build)";
const pathEnd = String.raw`(?=/?(?:[\s"'\\]|$))`;
const resourceFolder = new RegExp(`${segmentStart}(?:kustomize|resources)${subfolders}${notTheProgram}${pathEnd}`, "g");

/**
 * Finds the kustomizations in the folders `kustomize` and `resources` that a recipe builds, and the variables that it
 * assigns in the same command.
 *
 * For example, `kustomize build kustomize/site | OP_ACCOUNT=other op inject` builds `bootstrap/kustomize/site`, and
 * assigns `OP_ACCOUNT`. `kubectl apply -k databases` doesn't count, because a kustomization in another folder may need
 * the apps first. A kustomization that no recipe builds may be for another cluster.
 */
function findBuilds(paths: readonly string[], { directory }: AppsLayout, recipes: readonly Recipe[]) {
  const commands = recipes.flatMap(({ text }) => withoutComments(text).match(buildCommand) ?? []);
  const builds = commands.flatMap((command) => {
    const assigned = command.match(assignedVariable) ?? [];
    return (command.match(resourceFolder) ?? []).map((path) => ({ folder: posix.join(directory, path), assigned }));
  });
  return builds.filter(({ folder }) => kustomizationNames.some((name) => paths.includes(`${folder}/${name}`)));
}

const helmfileOrTemplate = /helmfile.*\.ya?ml$|\.gotmpl$/;

/** Maps each variable in the resources and helmfiles to one file that uses the variable. */
async function findUsedVariables(paths: readonly string[], layout: AppsLayout, texts: Texts, context: RenderContext) {
  const inputs = layout.resources.flatMap((file) => findInputs(file, texts)).filter(({ kind }) => kind === "variable");
  const templates = paths.filter((path) => helmfileOrTemplate.test(path));
  return new Map([
    ...inputs.map(({ name, file }) => [name, file] as const),
    ...findVariables(await readTexts(context, templates)),
  ]);
}

/** Traces the recipes that call `helmfile` or `kubectl apply`, to learn which variables they export. */
function followApplyingRecipes(recipes: readonly Recipe[], texts: Texts): readonly Trace[] {
  return recipes
    .filter(({ text }) => /\b(helmfile|kubectl apply) /.test(text))
    .map((recipe) => {
      const trace = new Trace(texts, { name: "node", file: recipe.file, role: undefined });
      followRecipe(recipe, recipes, trace);
      return trace;
    });
}

/**
 * Finds the value that the recipes export for a variable.
 *
 * Returns undefined if the recipes disagree, as with `ZONE=a` and `ZONE=b`. Also returns undefined for `ZONE=$(pwd)`,
 * because a path into the user's checkout wouldn't work on a runner.
 */
function findValue(name: string, traces: readonly Trace[], layout: AppsLayout): string | undefined {
  const values = traces.flatMap((trace) =>
    trace.environments.flatMap((variables) => {
      const passed = variables.get(name);
      if (passed === undefined) return [];
      return [trace.toPlainText(passed) ?? findReference(trace.describe(passed), trace.texts, layout)];
    }),
  );

  const [value] = values;
  const isAgreed = values.every((other) => other === value);
  return isAgreed && !value?.includes(checkoutPath) ? value : undefined;
}

const opRead = /^op read (?<reference>op:\/\/\S+)$/;

const kubectlGetSecret = String.raw`kubectl (?=.*\bget secrets? )`;
const dataKey = String.raw`jsonpath=\{\.data\.(?<key>\w+)\}`;
const pipeToDecode = String.raw`\| base64 (?:-d|--decode)`;
const secretCommand = new RegExp(`^${kubectlGetSecret}(?<before>[^|]*?)${dataKey}(?<after>[^|]*)${pipeToDecode}$`);

/**
 * Finds the secret reference behind `op read`, or behind a command that reads a key of one of the resources' Secrets.
 *
 * For example, `kubectl get secret -n flux site -o jsonpath={.data.ZONE} | base64 -d` reads the Secret `flux/site`.
 * If the resources give that Secret `ZONE: ak://site/ZONE`, the result is `ak://site/ZONE`. A plain value such as
 * `hunter2` gives no result, because a secret must not be copied into the settings.
 * @param command without the shell's quotes
 */
function findReference(command: string, texts: Texts, { resources }: AppsLayout): string | undefined {
  const { reference } = opRead.exec(command)?.groups ?? {};
  if (reference !== undefined) return reference;

  const { before = "", key, after = "" } = secretCommand.exec(command)?.groups ?? {};
  if (key === undefined) return undefined;

  const args = `${before} ${after}`.split(/[ =]/);
  const secrets = resources
    .flatMap((file) => texts.get(file)?.split(/^---$/m) ?? [])
    .filter((document) => /^stringData:/m.test(document))
    .filter((document) => ["name", "namespace"].every((field) => args.includes(readField(document, field))));
  return secrets.map((document) => readField(document, key)).find(isReference);
}

/** Reads the first indented `field: word`, or returns `?`. The document may be a template, so it isn't parsed. */
function readField(document: string, field: string): string {
  const optionalQuote = `["']?`;
  const word = String.raw`(?<word>[^\s"']+)`;
  const line = new RegExp(`^ +${field}: *${optionalQuote}${word}${optionalQuote} *$`, "m");
  return line.exec(document)?.groups?.["word"] ?? "?";
}
