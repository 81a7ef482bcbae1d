/** Helpers for finding the input files of programs such as Terraform, which build configs but are never evaluated. */
import { posix } from "node:path";
import type { Texts } from "../../recipes/trace.ts";

export type ProgramName = "Terraform" | "Pulumi" | "Ansible" | "talm" | "tuppr";

/** Checks by its path whether a file can affect what a program builds. */
export type IsInput = (path: string) => boolean;

/** Finds a program's inputs. Returns undefined if the program builds no Talos configs in this repository. */
export type FindInputs = (texts: Texts) => IsInput | undefined;

/** Lists the files whose path matches `path` and whose content, without comment lines, matches `text`. */
export function filesWith(texts: Texts, path: RegExp, text: RegExp): readonly string[] {
  return [...texts].flatMap(([file, source]) => (path.test(file) && text.test(codeOf(source)) ? file : []));
}

/** Drops the lines that are comments. */
export const codeOf = (source = "") => source.replace(/^[ \t]*(#|\/\/).*/gm, "");

/** Matches a line that installs apps. The paths on such a line don't affect the machine configs. */
const deploysApps = /\b(helm|helmfile|kubectl|kustomize|flux|argocd) /;
/** Matches `${a}`, `{{ a }}`, `$(A)`, `$A`, `*`, and a `$(command)` that a slash follows. */
const variableOrWildcard = /\$\{[^}\n]{0,200}\}|\{\{[^}\n]{0,200}\}\}|\$\([^)\n]{0,200}\)(?=\/)|\$\(\w+\)|\$\w+|\*+/g;
/** Matches the file names that are too common to count in any folder, such as `$APP/values.yaml`. */
const commonName = /^\*\/(values|kustomization|helmrelease|ks|namespace|secrets?|config)\./;
const configFolder = /talos|patch|node|machine|template|manifest|schematic/i;

/**
 * Returns a test for whether any of `files` refers to a path, as in `file("${path.module}/../sites/${var.site}.yaml")`.
 *
 * A path may be relative to the referring file or to the repository root. A reference to a whole folder only counts if
 * the folder's name suggests configs.
 */
export function referencedBy(files: readonly string[], texts: Texts): IsInput {
  const words = files.flatMap((file) => listPaths(texts.get(file)).map((word) => ({ file, word })));
  const paths = words.flatMap(({ file, word }) => {
    const path = word.replace(/^\*\//, ""); // `$ROOT/patches` is read as `patches`
    return [posix.join(posix.dirname(file), path), posix.join(".", path)];
  });
  // Cut each path before its first segment with a variable: `sites/$SITE.yaml` gives `sites/`.
  const fixedPaths = new Set(paths.map((path) => path.replace(/(?<![^/])[^/*]*\*.*/, "")));
  const isReferencedFolder = (folder: string) =>
    configFolder.test(folder) && (fixedPaths.has(folder) || fixedPaths.has(`${folder}/`));

  // `sites/$SITE.yaml` is any YAML file in that folder.
  const variableNameInFixedFolder = /^[^*]+\/[^/]*\*[^/]*$/;
  const extensionGlobs = new Set(paths.filter((path) => variableNameInFixedFolder.test(path)).map(extensionGlobOf));

  // `$SITE/hosts.csv` is that file in any folder.
  const fixedNameInVariableFolder = /^\*\/[^*]+\.\w+$/;
  const inAnyFolder = words.filter(({ word }) => fixedNameInVariableFolder.test(word) && !commonName.test(word));
  const fileNames = new Set(inAnyFolder.map(({ word }) => posix.basename(word)));

  return (path) =>
    fixedPaths.has(path) ||
    foldersOf(path).some(isReferencedFolder) ||
    extensionGlobs.has(extensionGlobOf(path)) ||
    fileNames.has(posix.basename(path));
}

const extensionGlobOf = (path: string) => `${posix.dirname(path)}/*${posix.extname(path)}`;

/** Lists the words that may be paths. A variable becomes `*`. */
function listPaths(source: string | undefined): readonly string[] {
  const lines = codeOf(source).split("\n");
  const code = lines.filter((line) => !deploysApps.test(line)).join("\n");
  const words =
    code
      .replace(/\$\{path\.\w+\}/g, ".")
      .replace(variableOrWildcard, "*")
      .match(/[\w.*/-]+/g) ?? [];
  // A path has a dot or slash before any variable, or starts with a variable folder, as in `$ROOT/patches`.
  const pathLike = /^(\*\/)?[^*]*[./]|^\*\/\w/;
  return words.filter((word) => pathLike.test(word));
}

const appFolder = /(^|\/)(apps|kubernetes|k8s|flux|argocd|gitops)\//;
const toolFile = /^(\.(?!env)|renovate|mise|aqua|devbox|flake|taskfile|justfile|makefile)/i;

/**
 * Checks whether a file is inside one of a program's folders, excluding app manifests and tool settings.
 *
 * If the folder is the repository root, only the files directly in the root count.
 */
export function isInProject(folders: ReadonlySet<string | undefined>, path: string): boolean {
  const folder = foldersOf(path).find((parent, levelsUp) => folders.has(parent) && (parent !== "." || levelsUp === 0));
  return folder !== undefined && !appFolder.test(path.slice(folder.length)) && !toolFile.test(posix.basename(path));
}

/** Lists a path's parent folders, nearest first. The root is `.`. */
export function foldersOf(path: string): readonly string[] {
  const parent = posix.dirname(path);
  return parent === "." ? [parent] : [parent, ...foldersOf(parent)];
}
