/** Carries over what the bootstrap recipe knows and file names don't tell: its variables and its kustomizations. */
import { posix } from "node:path";
import type { RenderContext } from "../../desired/config/open-render-context.ts";
import type { Proposal } from "../../desired/layouts/proposal.ts";
import { readTexts } from "../../desired/layouts/read-texts.ts";
import { followRecipe, readRecipes, withoutComments } from "../../desired/recipes/read-recipes.ts";
import type { Recipe } from "../../desired/recipes/recipe.ts";
import { root, type Texts, Trace } from "../../desired/recipes/trace.ts";
import { findInputs } from "../../desired/templates/jinja/index.ts";
import { type AppsLayout, findAppsLayout } from "../../operations/bootstrap/apps/find-layout.ts";
import { findVariables } from "../../operations/bootstrap/apps/find-variables.ts";
import { kustomizationNames } from "../../operations/bootstrap/apps/read-kustomization.ts";
import { isReference } from "../../talos/references/find-references.ts";

/** Adds the `bootstrap` settings to a proposal. A variable whose value is unknown becomes a remark. */
export async function withBootstrap(proposal: Proposal, texts: Texts, context: RenderContext): Promise<Proposal> {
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
    remarks: [...proposal.remarks, ...losses.map((loss) => `Not carried over: ${loss}`)],
    bootstrap: resources || known ? { resources, variables: known && Object.fromEntries(known) } : undefined,
  };
}

const resourceFolder = /(?<=[/ "'])(kustomize|resources)(\/[\w.-]+)*(?! build)(?=\/?([\s"'\\]|$))/g;

/**
 * Finds the kustomizations in the folders `kustomize` and `resources` that a recipe builds, and the variables that it
 * assigns in the same command.
 *
 * Others may be for another cluster, or need the apps first, such as the recovery of a database.
 */
function findBuilds(paths: readonly string[], { directory }: AppsLayout, recipes: readonly Recipe[]) {
  const commands = recipes.flatMap(({ text }) => withoutComments(text).match(/\b(kustomize|kubectl) .*/g) ?? []);
  const builds = commands.flatMap((command) => {
    const assigned = command.match(/(?<= )[A-Z][A-Z_]*(?==)/g) ?? [];
    return (command.match(resourceFolder) ?? []).map((path) => ({ folder: posix.join(directory, path), assigned }));
  });
  return builds.filter(({ folder }) => kustomizationNames.some((name) => paths.includes(`${folder}/${name}`)));
}

/** Returns a file that uses each variable of the resources and helmfiles, by the variable's name. */
async function findUsedVariables(paths: readonly string[], layout: AppsLayout, texts: Texts, context: RenderContext) {
  const inputs = layout.resources.flatMap((file) => findInputs(file, texts)).filter(({ kind }) => kind === "variable");
  const templates = paths.filter((path) => /helmfile.*\.ya?ml$|\.gotmpl$/.test(path));
  return new Map([
    ...inputs.map(({ name, file }) => [name, file] as const),
    ...findVariables(await readTexts(context, templates)),
  ]);
}

function followApplyingRecipes(recipes: readonly Recipe[], texts: Texts): readonly Trace[] {
  return recipes
    .filter(({ text }) => /\b(helmfile|kubectl apply) /.test(text))
    .map((recipe) => {
      const trace = new Trace(texts, { name: "node", file: recipe.file, role: undefined });
      followRecipe(recipe, recipes, trace);
      return trace;
    });
}

/** Finds the value that the recipes export, if they agree. A path into your checkout wouldn't work. */
function findValue(name: string, traces: readonly Trace[], layout: AppsLayout): string | undefined {
  const values = traces.flatMap((trace) =>
    trace.environments.flatMap((variables) => {
      const passed = variables.get(name);
      return passed === undefined
        ? []
        : [trace.known(passed) ?? findReference(trace.describe(passed), trace.texts, layout)];
    }),
  );
  const [value, other] = new Set(values);
  const isAgreed = other === undefined && !values.includes(undefined);
  return isAgreed && !value?.includes(root) ? value : undefined;
}

const secretCommand =
  /^kubectl (?=.*\bget secrets? )(?<words>[^|]*?)jsonpath=\{\.data\.(?<key>\w+)\}(?<rest>[^|]*)\| base64 (-d|--decode)$/;

/** Finds the secret reference behind `op read`, or behind a command that reads a key of one of the resources' Secrets. */
function findReference(command: string, texts: Texts, { resources }: AppsLayout): string | undefined {
  const direct = /^op read (op:\/\/\S+)$/.exec(command)?.[1];
  const { words = "", key, rest = "" } = secretCommand.exec(command)?.groups ?? {};
  if (key === undefined) return direct;

  const args = `${words} ${rest}`.split(/[ =]/);
  const valueIn = (document: string, field: string) =>
    new RegExp(`^ +${field}: *["']?([^\\s"']+)["']? *$`, "m").exec(document)?.[1] ?? "?";
  const secrets = resources
    .flatMap((file) => texts.get(file)?.split(/^---$/m) ?? [])
    .filter((document) => /^stringData:/m.test(document))
    .filter((document) => ["name", "namespace"].every((field) => args.includes(valueIn(document, field))));

  // A plain value isn't copied, because it is a secret.
  return secrets.map((document) => valueIn(document, key)).find(isReference);
}
