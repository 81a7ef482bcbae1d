/** The file of versions that `init` writes. */

import type { Product } from "../../shared/errors.ts";

/** Talos needs the kubelet's image, which is published later than the Kubernetes release. */
export const renovateComments: Readonly<Record<Product, string>> = {
  Talos: "# renovate: datasource=github-releases depName=siderolabs/talos",
  Kubernetes: "# renovate: datasource=docker depName=ghcr.io/siderolabs/kubelet",
};

/** Checks whether a file has nothing but what `proposeVersions` writes into a new one. */
export function isWrittenByInit(text: string): boolean {
  const isOurs = (line: string) =>
    Object.values(renovateComments).includes(line) || /^(talos|kubernetes)Version: \S+$/.test(line);
  return text.startsWith("# renovate: ") && text.trim().split("\n").every(isOurs);
}
