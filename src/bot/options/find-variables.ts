import { listBotFiles, readAppFile } from "../../adapters/workspace/app-file.ts";
import { UserError } from "../../shared/errors.ts";

/**
 * Merges an environment file with the process's variables, which take precedence.
 *
 * @param explicitPath the file's path (default: the file that `setup` wrote, if the process has no `APP_ID`)
 * @throws UserError `input_invalid` if the file is missing, or `setup` wrote several files
 */
export async function findVariables(
  environment: NodeJS.ProcessEnv,
  explicitPath: string | undefined,
): Promise<NodeJS.ProcessEnv> {
  const path = explicitPath ?? (environment["APP_ID"] ? undefined : await findOnlyFile(environment));
  if (path === undefined) return environment;

  const saved = await readAppFile(path);
  if (saved !== undefined) return { ...saved, ...environment };
  throw new UserError("There is no such environment file", {
    code: "input_invalid",
    hint: "Run talos-chatops setup --bot new in your repository to create one.",
  });
}

async function findOnlyFile(environment: NodeJS.ProcessEnv): Promise<string | undefined> {
  const paths = await listBotFiles(environment);
  if (paths.length <= 1) return paths[0];

  throw new UserError("Found bot environment files for several repositories", {
    code: "input_invalid",
    hint: `Pass one of them as the argument: ${paths.toSorted().join(", ")}`,
  });
}
