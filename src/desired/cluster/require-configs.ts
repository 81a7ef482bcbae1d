import { UserError } from "../../shared/errors.ts";
import type { Cluster } from "./cluster.ts";

/** Checks whether Git has the nodes' configs, and not only their versions. */
export function hasConfigs({ config }: Pick<Cluster, "config">): boolean {
  return config.versions === undefined;
}

/** Throws `configs_missing` if Git has only the versions of the cluster. */
export function requireConfigs(cluster: Pick<Cluster, "name" | "config">): void {
  if (!hasConfigs(cluster)) throw configsMissing(cluster);
}

/** Creates the error of a command that needs configs, for a cluster without them. */
export function configsMissing({ name }: Pick<Cluster, "name">): UserError {
  return new UserError(`This command needs the machine configs, but the settings of ${name} have none`, {
    code: "configs_missing",
    hint: "Use the tool that builds your configs. Or replace versions with config in the settings: see docs/guides/layouts.md#add-configs.",
  });
}
