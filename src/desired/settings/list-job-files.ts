import { ignoreUserError } from "../../shared/errors.ts";
import { itemsAt, nodeBelow, scalarAt } from "../../talos/tree/config-node.ts";
import { parseYaml } from "../../talos/tree/parse-yaml.ts";
import type { RepositoryFiles } from "../cluster/repository-files.ts";

/** Lists the paths of a cluster's Job manifests in an unapproved settings file, ignoring all other settings. */
export async function listJobFiles(
  files: RepositoryFiles,
  file: string,
  cluster: string,
  abortable: { readonly signal: AbortSignal },
): Promise<readonly string[]> {
  const parsing = files.read(file, abortable).then((text = "") => parseYaml(text, { file }));
  const [root] = (await parsing.catch(ignoreUserError)) ?? [];

  const jobs = itemsAt(nodeBelow(root, ["clusters", cluster]), "jobs");
  return jobs.flatMap((job) => scalarAt(job, "file")?.text ?? []);
}
