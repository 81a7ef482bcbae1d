/** Checks whether the repository's manifests give cluster access to Actions Runner Controller's runners. */
import { posix } from "node:path";
import type { RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import { isCandidate, readTexts } from "../../desired/layouts/read-texts.ts";
import { withoutComments } from "../../desired/recipes/read-recipes.ts";
import { type Finding, findingsOf } from "./finding.ts";

type Manifest = readonly [path: string, text: string];

/** Matches the Helm values of a runner scale set, or a RunnerDeployment or RunnerSet. */
const runnerManifest = /\bgithubConfigUrl:|^kind: *(RunnerDeployment|RunnerSet)\b/m;
const mountedTalosconfig = /\/var\/run\/secrets\/talos\.dev|talosconfig|\.talos\b/i;
/** Matches `name: cluster-admin` inside a `roleRef:` block. */
const clusterAdminBinding = /^roleRef:(.|\n )*\bname: *["']?cluster-admin\b/m;

/** Warns about runners that have a talosconfig or the cluster-admin role, because any branch can use a runner. */
export async function checkRunnerAccess(files: RepositoryFiles, signal: AbortSignal): Promise<readonly Finding[]> {
  const manifests = await readManifests(files, signal);
  const bindings = manifests.filter(([, text]) => clusterAdminBinding.test(text));

  return manifests.flatMap(([path, text]) => {
    if (!runnerManifest.test(text)) return [];

    const binding = bindings.find((each) => bindsRunner(each, [path, text]));
    const grants = [mountedTalosconfig.test(text) && "a talosconfig", binding && `cluster-admin (${binding[0]})`];
    if (!grants.some(Boolean)) return [];

    const message = `The runner in ${path} has ${grants.filter(Boolean).join(" and ")}, which any branch can use`;
    const hint = "Remove that access: talos-chatops doesn't need it.";
    return [findingsOf("runners").warning("runner_privileged", message, hint)];
  });
}

/** Reads each YAML document of the repository, without its comments. */
export async function readManifests(files: RepositoryFiles, signal: AbortSignal): Promise<readonly Manifest[]> {
  const paths = (await files.list("", { signal })).filter((path) => isCandidate(path) && /\.ya?ml(\.j2)?$/.test(path));
  return [...(await readTexts({ files, signal }, paths))].flatMap(([path, text]) =>
    text.split(/^---/m).map((document): Manifest => [path, withoutComments(document)]),
  );
}

/**
 * Checks whether a role binding applies to a runner's ServiceAccount.
 *
 * Any binding in the runner's folder counts too, because the ServiceAccount's name is often an alias or a template.
 */
function bindsRunner([bindingPath, binding]: Manifest, [path, text]: Manifest): boolean {
  const account = serviceAccountOf(text);
  const isNamed = account && binding.split(/[\s"',}]+/).includes(account);
  return Boolean(isNamed) || posix.dirname(bindingPath) === posix.dirname(path);
}

/** Reads `serviceAccountName`, or "" if unset. The alias `*app` resolves to the word after the anchor `&app`. */
function serviceAccountOf(text: string): string | undefined {
  const [, nameOrAlias = ""] = /\bserviceAccountName: *["']?(\*?[\w.-]+)/.exec(text) ?? [];
  if (!nameOrAlias.startsWith("*")) return nameOrAlias;

  const words = text.split(/[\s"',]+/);
  const anchor = words.indexOf(nameOrAlias.replace("*", "&"));
  return anchor === -1 ? undefined : words[anchor + 1];
}
