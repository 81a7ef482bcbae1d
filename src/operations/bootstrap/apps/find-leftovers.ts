/**
 * Finds the parts of the repository's own bootstrap procedure that no stage covers, so that the plan can warn.
 *
 * A *recipe* is a shell script, or a task of a task runner such as just. The search is a heuristic that only warns.
 */
import { posix } from "node:path";
import pMap from "p-map";
import type { RepositoryFiles } from "../../../desired/cluster/repository-files.ts";
import { isRecipeFile, readRecipes, withoutComments } from "../../../desired/recipes/read-recipes.ts";
import type { Recipe } from "../../../desired/recipes/recipe.ts";
import type { GateFinding } from "../../../health/gate.ts";
import type { StageSource } from "../stage.ts";
import { namedPaths } from "./collect-inputs.ts";
import { type AppsLayout, findAppsLayout } from "./find-layout.ts";
import { kustomizationNames, readKustomization } from "./read-kustomization.ts";

/**
 * Warns of objects in the bootstrap folder that no stage uses, and of recipes that change the cluster in other ways.
 */
export async function findLeftovers({ cluster, context: { files } }: StageSource): Promise<readonly GateFinding[]> {
  const layout = await findAppsLayout(cluster, files);
  const isUsed = await readUses(layout, cluster.bootstrap?.include ?? [], files);

  const findings: readonly GateFinding[] = [
    {
      code: "bootstrap_file_unused",
      severity: "warning",
      message: `No stage uses these files in ${layout.directory}`,
      evidence: await findUnusedFiles(layout, isUsed, files),
      hint: "Add those that the apps need to bootstrap.resources in the settings. Apply the others after bootstrap.",
    },
    {
      code: "bootstrap_step_missing",
      severity: "warning",
      message: "Your recipes have steps that bootstrap doesn't run",
      evidence: await findOtherSteps(layout, isUsed, files),
      hint: "Run them manually. If one has to come before Flux, run the stages up to crds first.",
    },
  ];
  return findings.filter(({ evidence }) => evidence.length > 0);
}

type IsUsed = (path: string) => boolean;

/** Returns a predicate for the files that a stage reads, or that its templates or hooks mention. */
async function readUses(layout: AppsLayout, include: readonly string[], files: RepositoryFiles): Promise<IsUsed> {
  const resources = await pMap(layout.resources, async (path) => ({
    path,
    kustomization: await readKustomization(path, files),
  }));
  const templates = resources.filter(({ kustomization }) => kustomization === undefined).map(({ path }) => path);
  const texts = await readAll([...templates, ...layout.crds, ...layout.apps], files);

  const usedRoots = [
    ...include,
    ...resources.flatMap(({ kustomization }) => [...(kustomization?.inputs.keys() ?? [])]),
    ...[...texts].flatMap(([file, text]) => [file, ...namedPaths(file, text)]),
  ];
  const mentionedWords = new Set([...texts.values()].flatMap((text) => withoutComments(text).match(/[\w.-]+/g) ?? []));
  const isAtOrBelowRoot = (path: string) => usedRoots.some((root) => path === root || path.startsWith(`${root}/`));
  return (path) => mentionedWords.has(posix.basename(path)) || isAtOrBelowRoot(path);
}

/** Matches a Kubernetes object or a helmfile, but not a Talos document, whose `v1alpha1` has no API group. */
const appliesSomething = /^apiVersion: *["']?(v1\b|\S+\/)|^releases:|"apiVersion":/m;

/** Lists the unused manifests. An unused kustomization is listed as its outermost folder, instead of its files. */
async function findUnusedFiles({ directory }: AppsLayout, isUsed: IsUsed, files: RepositoryFiles) {
  const unused = (await files.list(directory)).filter((path) => !isUsed(path));
  const kustomizations = unused.filter((path) => kustomizationNames.includes(posix.basename(path)));
  const folders = kustomizations.map((path) => `${posix.dirname(path)}/`);
  const isInKustomization = (path: string) => folders.some((folder) => path !== folder && path.startsWith(folder));

  const others = unused.filter((path) => /\.(ya?ml|json|j2|gotmpl)$/.test(path) && !isInKustomization(path));
  const objects = [...(await readAll(others, files))].filter(([, text]) => appliesSomething.test(text));
  return [...folders.filter((folder) => !isInKustomization(folder)), ...objects.map(([path]) => path)];
}

/** Where repositories keep their bootstrap recipes, besides the bootstrap folder. */
const bootstrapRecipes = /^(\.taskfiles|\.just|\.mise\/tasks|scripts|hack)\/.*bootstrap/i;

/** Lists the recipes with commands that no stage replaces. Arguments are omitted, because they can hold secrets. */
async function findOtherSteps(layout: AppsLayout, isUsed: IsUsed, files: RepositoryFiles) {
  const paths = (await files.list("")).filter(
    (path) => isRecipeFile(path) && (path.startsWith(`${layout.directory}/`) || bootstrapRecipes.test(path)),
  );
  const unusedRecipes = paths.filter((path) => !isUsed(path));

  return readRecipes(await readAll(unusedRecipes, files)).flatMap((recipe) => {
    const commands = pipelinesOf(recipe)
      .filter((pipeline) => !isCoveredByStage(pipeline, layout))
      .flatMap((pipeline) => [...pipeline.matchAll(changingCommand)].map(([, tool, verb]) => `${tool} ${verb}`));
    if (commands.length === 0) return [];

    const title = recipe.tool === "script" ? recipe.file : `${recipe.name} in ${recipe.file}`;
    return [`${title}: ${[...new Set(commands)].join(", ")}`];
  });
}

const changingVerbs = "apply|create|replace|patch|delete|label|annotate|scale|exec|install|upgrade|bootstrap";
/** A flag with an optional value: ` -n flux-system`. */
const flag = String.raw` +-\S+(?: +[^\s|;&-]\S*)?`;
/** Captures the tool and the verb of a command that changes the cluster: `kubectl -n flux-system apply`. */
const changingCommand = new RegExp(String.raw`\b(kubectl|helm|flux)(?:${flag}){0,6}? +(${changingVerbs})\b`, "g");

/** The text of a Taskfile's task is JSON. A line ends with an escaped `\n`, or with the `","` between two commands. */
const jsonLineBreak = /\\n|(?<!\\)","/g;
/** A line break inside a pipeline: after `|`, or after a backslash that doesn't follow `;`, `do` or `then`. */
const lineContinuation = /(?<!(?:;|\bdo|\bthen) *)\\\n|(?<=\|) *\n/g;

function pipelinesOf({ tool, text }: Recipe): readonly string[] {
  const script = tool === "task" ? text.replace(jsonLineBreak, "\n") : text;
  return withoutComments(script).replace(lineContinuation, " ").split("\n");
}

const mentionsHelmfileCrdOrNamespace = /\bhelmfile\b|\bcrds?\b|"Namespace\b|\bcreate (namespace|ns)\b/;
/** The `secrets.yaml` in `kubectl apply -f "$DIR/secrets.yaml"`. */
const lastPathSegment = /(?<=\/)[\w.-]+(?=\/?(?:[\s"'\\]|$))/g;

/** Checks whether a pipeline applies what a stage applies too: a helmfile, CRDs, Namespaces or one of the resources. */
function isCoveredByStage(pipeline: string, { resources }: AppsLayout): boolean {
  if (mentionsHelmfileCrdOrNamespace.test(pipeline)) return true;

  const mentionedNames = pipeline.match(lastPathSegment) ?? [];
  return resources.some((path) =>
    mentionedNames.some((name) => path.endsWith(`/${name}`) || path.includes(`/${name}/kustomization.`)),
  );
}

async function readAll(paths: readonly string[], files: RepositoryFiles): Promise<ReadonlyMap<string, string>> {
  const read = async (path: string) => [path, (await files.read(path)) ?? ""] as const;
  return new Map(await pMap(paths, read, { concurrency: 8 }));
}
