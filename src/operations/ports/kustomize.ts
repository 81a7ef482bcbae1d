/** The port for kustomize. Without plugins and Helm it executes nothing from the files, so a plan can use it. */
import type { Abortable } from "../../health/probes.ts";

/**
 * Builds the kustomization in `folder`, using only `inputs` (file contents by path).
 * The inputs must come from `readKustomization`, because kustomize would download a remote path.
 * @returns the manifests, or undefined if neither kustomize nor kubectl is installed
 * @throws UserError `config_invalid`
 */
export type Kustomize = (
  folder: string,
  inputs: ReadonlyMap<string, string>,
  abortable: Abortable,
) => Promise<string | undefined>;
