/** The file of versions that `init` writes. */

import type { Product } from "../../shared/errors.ts";

/** Talos needs the kubelet's image, which is published later than the Kubernetes release. */
export const renovateSources = {
  Talos: { datasource: "github-releases", name: "siderolabs/talos" },
  Kubernetes: { datasource: "docker", name: "ghcr.io/siderolabs/kubelet" },
} as const;

export const renovateComments = { Talos: commentFor("Talos"), Kubernetes: commentFor("Kubernetes") };

function commentFor(product: Product): string {
  const { datasource, name } = renovateSources[product];
  return `# renovate: datasource=${datasource} depName=${name}`;
}

/** Checks whether a file has nothing but what `proposeVersions` writes into a new one. */
export function isWrittenByInit(text: string): boolean {
  const isOurs = (line: string) =>
    Object.values(renovateComments).includes(line) || /^(talos|kubernetes)Version: \S+$/.test(line);
  return text.startsWith("# renovate: ") && text.trim().split("\n").every(isOurs);
}
