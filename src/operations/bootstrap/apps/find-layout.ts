/** Locates the input files of the stages from `namespaces` to `flux`. */
import { posix } from "node:path";
import type { BootstrapSettings } from "../../../desired/cluster/cluster.ts";
import type { RepositoryFiles } from "../../../desired/cluster/repository-files.ts";
import { foldersOf } from "../../../desired/layouts/programs/program.ts";
import { UserError } from "../../../shared/errors.ts";

export interface AppsLayout {
  readonly directory: string;
  readonly appsDirectory: string;
  readonly resources: readonly string[];
  readonly crds: readonly string[];
  readonly apps: readonly string[];
}

interface LayoutSettings {
  readonly bootstrap?: BootstrapSettings;
  readonly config: { readonly base: string };
}

/** In the bootstrap folder: `helmfile.yaml`, `helmfile.d/01-apps.yaml` or `helmfile/apps.yaml.gotmpl`. */
const helmfilePath = /^helmfile((\.d)?\/[^/]+)?\.ya?ml(\.gotmpl)?$/;
/** In the bootstrap folder: `secrets.yaml.j2` or `age.sops.yaml`, also below `resources/` or `kustomize/`. */
const resourcePath = /^((resources|kustomize)\/)?[^/]+\.(ya?ml\.j2|sops\.ya?ml)$/;
const crdInFileName = /crd[^/]*$/i;

/**
 * Finds the bootstrap folders, resources and helmfiles: from the settings, or else by their usual names.
 * @throws UserError `file_missing` if a folder from the settings has no files
 */
export async function findAppsLayout(
  { bootstrap = {}, config }: LayoutSettings,
  files: RepositoryFiles,
): Promise<AppsLayout> {
  // If there is a setting, it is the only candidate.
  const findFolder = async (setting: string | undefined, candidates: readonly string[]) => {
    for (const folder of candidates) {
      if ((await files.list(folder)).length > 0) return folder;
    }
    if (setting) throw missingPath(setting);
    return undefined;
  };

  const directory = (await findFolder(bootstrap.directory, bootstrapFolders({ bootstrap, config }))) ?? "bootstrap";
  const appsFolders = candidatesFor(bootstrap.appsDirectory, ["kubernetes/apps", "apps"], config.base);
  const all = await files.list(directory);
  const matching = (pattern: RegExp) => all.filter((path) => pattern.test(path.slice(directory.length + 1)));
  const helmfiles = matching(helmfilePath);
  const detectedCrds = helmfiles.filter((path) => crdInFileName.test(path) && !bootstrap.apps?.includes(path));

  return {
    directory,
    appsDirectory: (await findFolder(bootstrap.appsDirectory, appsFolders)) ?? "kubernetes/apps",
    resources: bootstrap.resources ?? matching(resourcePath),
    crds: bootstrap.crds ?? detectedCrds,
    apps: bootstrap.apps ?? helmfiles.filter((path) => !detectedCrds.includes(path) && !bootstrap.crds?.includes(path)),
  };
}

/** Lists the folders where the bootstrap files may be. The first folder with a file is used. */
export function bootstrapFolders({ bootstrap, config }: LayoutSettings): readonly string[] {
  if (bootstrap?.directory) return [bootstrap.directory];

  // Keep this list short: each folder needs a code owner, even if it doesn't exist.
  return foldersOf(config.base).flatMap((parent) => {
    const names = posix.basename(parent) === "kubernetes" ? ["bootstrap"] : ["bootstrap", "kubernetes/bootstrap"];
    return names.map((name) => posix.join(parent, name));
  });
}

/** Lists candidate folders, nearest to `base` first, so that each cluster in a repository finds its own folder. */
function candidatesFor(setting: string | undefined, names: readonly string[], base: string): readonly string[] {
  return setting ? [setting] : foldersOf(base).flatMap((parent) => names.map((name) => posix.join(parent, name)));
}

/** Creates the error for a bootstrap path that isn't in the repository. */
export function missingPath(path: string): UserError {
  return new UserError(`Cannot find ${path}`, {
    code: "file_missing",
    hint: "Check the path under bootstrap in the settings. It starts at the repository root.",
  });
}

/** Resolves a path relative to `file`. Returns undefined for the repository root and anything outside it. */
export function resolveFrom(file: string, path: string): string | undefined {
  const resolved = posix.join(posix.dirname(file), path).replace(/\/$/, "");
  const isAbsoluteOrRemote = /^\/|:|^github\.com\//.test(path);
  const isRootOrOutside = /^\.\.?(\/|$)/.test(resolved);
  return isAbsoluteOrRemote || isRootOrOutside ? undefined : resolved;
}
