import { posix } from "node:path";
import { type FindInputs, filesWith, foldersOf, isInProject, namedBy } from "./program.ts";

const source =
  /\.(ts|mts|js|mjs|py|go|cs|fs|java)$|(^|\/)(Pulumi(\.[\w-]+)?\.ya?ml|package\.json|go\.mod|requirements\.txt|pyproject\.toml)$/;
const usesTalos = /pulumiverse[/_.-]talos|pulumi[_-]talos|\btalos:machine|talosctl/i;

/** Finds Pulumi's inputs: the files in a project that uses Talos, and the files that its Talos code refers to. */
export const findPulumiInputs: FindInputs = (texts) => {
  const projects = filesWith(texts, /(^|\/)Pulumi\.ya?ml$/, /^/).map((file) => posix.dirname(file));
  const projectOf = (path: string) => foldersOf(path).find((folder) => projects.includes(folder));
  const files = filesWith(texts, source, usesTalos).filter(projectOf);
  if (files.length === 0) return undefined;

  const own = new Set(files.map(projectOf));
  const isNamed = namedBy(files, texts);
  return (path) => isNamed(path) || isInProject(own, path) || (source.test(path) && own.has(projectOf(path)));
};
