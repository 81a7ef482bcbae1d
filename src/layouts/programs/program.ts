/** A program builds the configs in a language of its own. Nothing evaluates it, so only its inputs are known. */
import { posix } from "node:path";
import type { Texts } from "../../recipes/trace.ts";

export type ProgramName = "Terraform" | "Pulumi" | "Ansible" | "talm" | "a script";

/** Checks by its path whether a file can affect what a program builds. */
export type IsInput = (path: string) => boolean;

/** Finds a program's inputs. Returns undefined if the program builds no Talos configs in this repository. */
export type FindInputs = (texts: Texts) => IsInput | undefined;

/** Lists the files whose path matches, and whose text does outside of its comments. */
export function filesWith(texts: Texts, path: RegExp, text: RegExp): readonly string[] {
  return [...texts].flatMap(([file, source]) => (path.test(file) && text.test(codeOf(source)) ? file : []));
}

const codeOf = (source = "") => source.replace(/^[ \t]*(#|\/\/).*/gm, "");

/** Such a line installs apps after the nodes have their configs. */
const deploysApps = /\b(helm|helmfile|kubectl|kustomize|flux|argocd) /;
const variable = /\$\{[^}\n]*\}|\{\{[^}\n]*\}\}|\$\([^)\n]*\)|\$\w+|\*+/g;
const configFolder = /talos|patch|node|machine|template|manifest|schematic/i;

/**
 * Finds the paths that some files name, such as `file("${path.module}/../cilium/values.yaml")`.
 *
 * A path starts at its file, or at the root. A whole folder counts only if its name suggests configs.
 */
export function namedBy(files: readonly string[], texts: Texts): IsInput {
  const named = new Set(
    files.flatMap((file) => {
      const lines = codeOf(texts.get(file)).split("\n");
      const code = lines.filter((line) => !deploysApps.test(line)).join("\n");
      const words = code.replace(variable, "*").match(/[\w.*/-]+/g) ?? [];
      const paths = words
        .map((word) => word.replace(/^\*\//, "").replace(/[^/]*\*.*/, ""))
        .filter((path) => /[./]/.test(path));
      return paths.flatMap((path) => [posix.join(posix.dirname(file), path), posix.join(".", path)]);
    }),
  );

  const isNamedFolder = (folder: string) =>
    configFolder.test(posix.basename(folder)) && (named.has(folder) || named.has(`${folder}/`));
  return (path) => named.has(path) || foldersOf(path).some(isNamedFolder);
}

/** Lists the folders around a path, nearest first. The root is `.`. */
export function foldersOf(path: string): readonly string[] {
  const parent = posix.dirname(path);
  return parent === "." ? [parent] : [parent, ...foldersOf(parent)];
}
