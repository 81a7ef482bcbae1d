import { readAgeKeys } from "../../../adapters/secret-stores/read-age-keys.ts";
import { listIdentities } from "../../../desired/sops/decrypt-sops.ts";
import { ignoreUserError } from "../../../shared/errors.ts";
import { type CredentialContext, tryCredential } from "./try-credential.ts";

/**
 * Finds the age keys that sops uses on this machine for the clusters' files. Returns undefined if none fits.
 *
 * A key file often has keys for other things too. Each key that the configs can do without stays off GitHub.
 */
export async function findAgeKey(context: CredentialContext): Promise<string | undefined> {
  const work = async (keys: readonly string[]) =>
    (await tryCredential({ SOPS_AGE_KEY: keys.join("\n") }, context))?.kind === "works";

  const all = listIdentities((await readAgeKeys(context.call.environment).catch(ignoreUserError)) ?? "");
  if (!(await work(all))) return undefined;

  let needed = all;
  for (const key of all) {
    const others = needed.filter((other) => other !== key);
    if (await work(others)) needed = others;
  }
  return needed.join("\n");
}
