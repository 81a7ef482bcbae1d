/** tuppr upgrades the nodes to the versions in its objects, once Flux has applied them. */
import { posix } from "node:path";
import type { Texts } from "../../recipes/trace.ts";
import { codeOf, type FindInputs, filesWith } from "./program.ts";

/** Lists the files with one of tuppr's objects, or with a patch for one. */
export function findTupprFiles(texts: Texts): readonly string[] {
  return filesWith(texts, /\.ya?ml$/, /\bkind["']?: *["']?(Talos|Kubernetes)Upgrade\b/);
}

/** Returns the path of the file that decides whether Flux applies a file. */
function kustomizationOf(file: string): string {
  return posix.join(posix.dirname(file), "kustomization.yaml");
}

/** Finds tuppr's inputs: its objects, their patches, and the kustomizations next to them. */
export const findTupprInputs: FindInputs = (texts) => {
  const inputs = findTupprFiles(texts).flatMap((file) => [file, kustomizationOf(file)]);
  return inputs.length === 0 ? undefined : (path) => inputs.includes(path);
};

/** Lists the variables that Flux fills in for a version. */
export function listTupprVariables(texts: Texts): readonly string[] {
  return findTupprFiles(texts).flatMap((file) => codeOf(texts.get(file)).match(/(?<=version: *"?\$\{)\w+/g) ?? []);
}
