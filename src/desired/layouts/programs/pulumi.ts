import { posix } from "node:path";
import { type FindInputs, filesWith, foldersOf, isInProject, referencedBy } from "./program.ts";

const sourceFile =
  /\.(ts|mts|js|mjs|py|go|cs|fs|java)$|(^|\/)(Pulumi(\.[\w-]+)?\.ya?ml|package\.json|go\.mod|requirements\.txt|pyproject\.toml)$/;
const usesTalos = /pulumiverse[/_.-]talos|pulumi[_-]talos|\btalos:machine|talosctl/i;

/** Finds Pulumi's inputs: the files in a project that uses Talos, and the files that its Talos code refers to. */
export const findPulumiInputs: FindInputs = (texts) => {
  const anyText = /^/;
  const projects = filesWith(texts, /(^|\/)Pulumi\.ya?ml$/, anyText).map((file) => posix.dirname(file));
  const projectOf = (path: string) => foldersOf(path).find((folder) => projects.includes(folder));
  const files = filesWith(texts, sourceFile, usesTalos).filter(projectOf);
  if (files.length === 0) return undefined;

  const talosProjects = new Set(files.map(projectOf));
  const isReferenced = referencedBy(files, texts);
  return (path) =>
    isReferenced(path) ||
    isInProject(talosProjects, path) ||
    (sourceFile.test(path) && talosProjects.has(projectOf(path)));
};
