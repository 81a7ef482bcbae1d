import type { RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import { dataTextAt, readData } from "../../desired/recipes/read-data.ts";
import { readManifests } from "../doctor/check-runner-access.ts";

/**
 * Lists the scale sets of Actions Runner Controller that the manifests register for the repository or its owner.
 *
 * @param repository `owner/name`
 */
export async function findScaleSets(files: RepositoryFiles, repository: string | undefined, signal: AbortSignal) {
  const scopes = [repository, repository?.split("/")[0]].map((scope) => scope?.toLowerCase());
  const manifests = (await readManifests(files, signal)).filter(([, text]) => text.includes("githubConfigUrl"));

  const names = manifests.flatMap(([, text]) => {
    const { url, name } = readScaleSet(text);
    const scope = URL.parse(url)
      ?.pathname.replace(/^\/|\/$/g, "")
      .toLowerCase();
    return scope !== undefined && scopes.includes(scope) && /^\w[\w.-]*$/.test(name) ? [name] : [];
  });
  return [...new Set(names)];
}

/**
 * Reads a HelmRelease, or a file with Helm values. A scale set is named after its release by default.
 *
 * https://fluxcd.io/flux/components/helm/helmreleases/#release-name
 */
function readScaleSet(text: string) {
  const data = readData(new Map([["manifest.yaml", text]]), "manifest.yaml");
  const value = (key: string) => dataTextAt(data, "spec", "values", key) ?? dataTextAt(data, key);
  const byDefault = [dataTextAt(data, "spec", "targetNamespace"), dataTextAt(data, "metadata", "name")];
  const release = dataTextAt(data, "spec", "releaseName") ?? byDefault.filter(Boolean).join("-");
  return { url: value("githubConfigUrl") ?? "", name: value("runnerScaleSetName") ?? release };
}
