/** Something that `setup` has added to a repository, such as `label talos-chatops`. Later versions read these, so don't rename them. */
export type Creation = `${"environment" | "file" | "label" | "ruleset" | "secret"} ${string}` | "fork approval";

/** Names a secret of an environment, or else of the repository. */
export function secretCreation(name: string, environment: string | undefined): Creation {
  return environment === undefined ? `secret ${name}` : `secret ${name} in ${environment}`;
}
