/** Follows a sentence about a store's credential. `setup` keeps a secret that exists, so it can't renew one. */
export const replaceCredentialHint =
  "On GitHub, that credential is an Actions secret, and each environment has its own copy. If it has expired, replace every copy under Settings → Secrets and variables → Actions.";
