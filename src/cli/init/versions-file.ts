/** The format of the versions file that `init` writes. */

import type { Product } from "../../shared/errors.ts";

/**
 * Where Renovate looks for releases. Talos needs the kubelet image, which is published after the Kubernetes release.
 *
 * For the image name, see Talos v1.13.9, pkg/machinery/constants/constants.go.
 */
export const renovateSources = {
  Talos: { datasource: "github-releases", name: "siderolabs/talos" },
  Kubernetes: { datasource: "docker", name: "ghcr.io/siderolabs/kubelet" },
} as const;

export const renovateComments = { Talos: commentFor("Talos"), Kubernetes: commentFor("Kubernetes") };

function commentFor(product: Product): string {
  const { datasource, name } = renovateSources[product];
  return `# renovate: datasource=${datasource} depName=${name}`;
}

/** Checks whether a file contains only the lines that `proposeVersions` generates. */
export function isWrittenByInit(text: string): boolean {
  const isOurs = (line: string) =>
    Object.values(renovateComments).includes(line) || /^(talos|kubernetes)Version: \S+$/.test(line);
  return text.startsWith("# renovate: ") && text.trim().split("\n").every(isOurs);
}
