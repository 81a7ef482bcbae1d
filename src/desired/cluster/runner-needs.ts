/** What a workflow job needs to work on a cluster, besides the talosconfig. */

import type { Cluster } from "./cluster.ts";
import { hasConfigs } from "./require-configs.ts";

/** Returns a cluster's secret stores. A cluster without configs has no secret references, so it needs no stores. */
export function storesOf(cluster: Cluster): Cluster["secrets"] {
  return hasConfigs(cluster) ? cluster.secrets : { commands: {} };
}

/** Lists the names of the credentials that the settings require. The SOPS key isn't listed, as SOPS has no setting. */
export function credentialsOf(cluster: Cluster): readonly string[] {
  const { snapshots, permissions, notifications = [] } = cluster;
  const { akeyless, onepassword, commands } = storesOf(cluster);
  const needs = {
    TEAM_TOKEN: permissions.some(({ teams = [] }) => teams.length > 0),
    AKEYLESS_ACCESS_ID: akeyless && !akeyless.accessId,
    AKEYLESS_ACCESS_KEY: akeyless && akeyless.accessType !== "github",
    OP_CONNECT_TOKEN: onepassword,
    OP_SERVICE_ACCOUNT_TOKEN: commands["op"] ?? commands["ref+op"],
    S3_ACCESS_KEY_ID: snapshots.s3,
    S3_SECRET_ACCESS_KEY: snapshots.s3,
  };
  const urls = notifications.flatMap(({ address }) => ("secret" in address ? [address.secret] : []));
  return [...Object.entries(needs).flatMap(([name, isNeeded]) => (isNeeded ? [name] : [])), ...urls];
}

/** Lists the programs that read the cluster's secrets, such as `op`. */
export function programsOf(cluster: Cluster): readonly string[] {
  return Object.values(storesOf(cluster).commands).flatMap(([program]) => program ?? []);
}

/** Tells whether the cluster's snapshots outlive the job that takes them. */
export function hasBackups({ snapshots: { artifact, directory, s3 } }: Cluster): boolean {
  return Boolean(artifact || directory || s3);
}

/** The credentials of the secret stores, each with the scheme of the references that it gives access to. */
export const storeCredentials: ReadonlyMap<string, string> = new Map([
  ["SOPS_AGE_KEY", "ref+sops"],
  ["OP_SERVICE_ACCOUNT_TOKEN", "op"],
  ["OP_CONNECT_TOKEN", "op"],
  ["AKEYLESS_ACCESS_ID", "ak"],
  ["AKEYLESS_ACCESS_KEY", "ak"],
]);
