/** Only these backends of vals are proposed. With `exec` or `file`, a pull request could run or read anything. */
const valsReference =
  /\bref\+(op|vault|openbao|awsssm|awssecrets|gcpsecrets|azurekeyvault|doppler|bw|infisical)(?=:\/\/)/g;

/** The stores for the references in the templates. Rendering reports any other reference. */
export function proposeSecrets(text: string): object {
  const uses = (scheme: string) => new RegExp(`(?<![\\w+])${scheme}://`).test(text);
  const commands = [
    ...(uses("op") ? [["op", ["op", "inject"]]] : []),
    ...(text.match(valsReference) ?? []).map((scheme) => [scheme, ["vals", "eval", "-f", "-"]]),
  ];
  return {
    ...(uses("ak") && { akeyless: { gateway: "https://api.akeyless.io" } }),
    ...(uses("env") && { environment: [...new Set(text.match(/(?<=\benv:\/\/)[A-Za-z_]\w*/g))] }),
    ...(commands.length > 0 && { commands: Object.fromEntries(commands) }),
  };
}
