import type { RawCluster } from "../../../desired/cluster/settings-schema.ts";
import { hasVariable } from "./update-nodes.ts";

type RawSecrets = NonNullable<RawCluster["secrets"]>;

const builtInSchemes: Readonly<Record<string, string>> = { akeyless: "ak", onepassword: "op" };
const schemeOf = (key: string) => builtInSchemes[key] ?? key;

/**
 * Adds missing detected entries to the user's `secrets`. Never removes an entry, because a notification may need it.
 *
 * @param cluster the user's cluster, with its updated `config`
 */
export function updateSecrets(cluster: RawCluster, detected: RawSecrets = {}): RawSecrets | undefined {
  const own = cluster.secrets ?? {};
  const { environment = [], commands = {}, ...others } = detected;

  // A scheme can have only one store, which is either built in or a command.
  const configuredSchemes = [...Object.keys(own).map(schemeOf), ...Object.keys(own.commands ?? {})];
  const newOthers = Object.entries(others).filter(([key]) => !configuredSchemes.includes(schemeOf(key)));
  const newCommands = Object.entries(commands).filter(([scheme]) => !configuredSchemes.includes(scheme));

  // talhelper and topf read new variables from the environment, unless the settings give the variable a value.
  const isReadFromEnvironment = (name: string) =>
    !hasVariable(cluster, name) || cluster.config?.variables?.[name] === `env://${name}`;
  const names = new Set([...(own.environment ?? []), ...environment.filter(isReadFromEnvironment)]);

  const secrets = {
    ...own,
    ...Object.fromEntries(newOthers),
    ...(names.size > 0 && { environment: [...names] }),
    ...(newCommands.length > 0 && { commands: { ...own.commands, ...Object.fromEntries(newCommands) } }),
  };
  return Object.keys(secrets).length > 0 ? secrets : cluster.secrets;
}
