import { readAgeKeys } from "../../../adapters/secret-stores/read-age-keys.ts";
import { listIdentities } from "../../../desired/sops/decrypt-sops.ts";
import { ignoreUserError } from "../../../shared/errors.ts";
import { type CredentialContext, tryCredential } from "./try-credential.ts";

/**
 * Finds the local SOPS age keys that decrypt the clusters' files. Returns undefined if the keys don't work.
 *
 * Only the default branch's files are used. Otherwise, an untrusted branch could choose which key is uploaded to
 * GitHub.
 */
export async function findAgeKey({ call, state, layout }: CredentialContext): Promise<string | undefined> {
  const keys = await readAgeKeys(call.environment).catch(ignoreUserError);
  const local = { ...state.local, files: state.files };
  return narrowAgeKeys(keys ?? "", { call, layout, state: { ...state, local } });
}

/** Removes the keys that the configs don't need, such as a personal key. Returns undefined if the keys don't work. */
async function narrowAgeKeys(text: string, context: CredentialContext): Promise<string | undefined> {
  const suffice = async (keys: readonly string[]) =>
    (await tryCredential({ SOPS_AGE_KEY: keys.join("\n") }, context))?.kind === "works";

  const all = listIdentities(text);
  if (!(await suffice(all))) return undefined;

  let needed = all;
  for (const key of all) {
    const others = needed.filter((other) => other !== key);
    if (await suffice(others)) needed = others;
  }
  return needed.join("\n");
}
