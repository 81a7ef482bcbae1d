/** Explains how an upgrade affects the tool that owns the configs, for clusters that only manage versions. */

import type { Cluster } from "../desired/cluster/cluster.ts";
import type { RepositoryFiles } from "../desired/cluster/repository-files.ts";
import { hasConfigs } from "../desired/cluster/require-configs.ts";
import { findPrograms } from "../desired/layouts/programs/find-programs.ts";
import type { Note, Product } from "../shared/errors.ts";

export const configOwnerCode = "config_owner";

type OwnerNote = Note & { readonly code: typeof configOwnerCode; readonly severity: "info" };

/** Returns one note for each upgraded product. The notes are generic, because the tool's code isn't evaluated. */
export async function noteConfigOwner(
  cluster: Cluster,
  upgraded: readonly Product[],
  { files, signal }: { readonly files: RepositoryFiles; readonly signal: AbortSignal },
): Promise<readonly OwnerNote[]> {
  if (hasConfigs(cluster) || upgraded.length === 0) return [];

  const [builder, another] = (await findPrograms(files, signal)).builders;
  const tool = builder === undefined || another ? "your config tool" : builder.name;
  const source = cluster.config.versions?.kubernetes;
  const place = source ? `reads the new version from ${source.file}` : "has the new version";

  const texts = {
    Talos: {
      message: `The Talos upgrade doesn't change the machine configs, so ${tool} won't see any drift`,
      hint: "Applying a config doesn't undo the upgrade.",
    },
    Kubernetes: {
      message: `The Kubernetes upgrade writes new images into the machine configs, and ${tool} may overwrite them with the old images`,
      hint: `Check that ${tool} ${place}. Run it only after the upgrade, or it changes Kubernetes without the safety checks of talos-chatops.`,
    },
  };
  return upgraded.map((product) => ({ code: configOwnerCode, severity: "info", ...texts[product] }));
}
