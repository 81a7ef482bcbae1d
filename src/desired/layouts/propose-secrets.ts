import { opInject } from "../../shared/op-inject.ts";
export interface ProposedSecrets {
  akeyless?: object;
  environment?: readonly string[];
  commands?: object;
}

/**
 * Matches the vals backends that are safe to propose. With `exec` or `file`, a pull request could run or read anything.
 */
const valsReference =
  /\bref\+(vault|openbao|awsssm|awssecrets|gcpsecrets|azurekeyvault|doppler|bw|infisical)(?=:\/\/)/g;

/** Proposes stores for the references in the templates. Rendering reports any other reference. */
export function proposeSecrets(text: string): ProposedSecrets {
  const uses = (scheme: string) => new RegExp(`(?<![\\w+])${scheme}://`).test(text);

  const commands = new Map<string, readonly string[]>();
  if (uses("op") || text.includes("ref+op://")) commands.set("op", opInject);
  for (const scheme of text.match(valsReference) ?? []) commands.set(scheme, ["vals", "eval", "-f", "-"]);

  const secrets: ProposedSecrets = {};
  if (uses("ak")) secrets.akeyless = { gateway: "https://api.akeyless.io" };
  if (uses("env")) secrets.environment = [...new Set(text.match(/(?<=\benv:\/\/)[A-Za-z_]\w*/g))];
  if (commands.size > 0) secrets.commands = Object.fromEntries(commands);
  return secrets;
}
