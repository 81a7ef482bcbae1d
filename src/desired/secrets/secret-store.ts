import type { SecretReference } from "../../talos/references/find-references.ts";
import type { RepositoryFiles } from "../cluster/repository-files.ts";

export type SecretLookup =
  /** `exact` keeps the value's trailing newlines. It is used for an entire quoted value, and with `|quote`. */
  | { readonly kind: "found"; readonly value: string; readonly exact?: string }
  | { readonly kind: "missing"; readonly reason: string };

/**
 * Resolves the references of one scheme, such as `op`. `read` returns results in the order of the references.
 *
 * @throws UserError `secret_store_unreachable` if the store is unreachable, or `secret_store_failed` for other errors
 */
export interface SecretStore {
  readonly scheme: string;
  read(
    references: readonly SecretReference[],
    /** `files`: where to read SOPS files (default: the planned revision). */
    options: { readonly signal: AbortSignal; readonly files?: RepositoryFiles },
  ): Promise<readonly SecretLookup[]>;
}

/** Makes the stores that read from the repository, such as SOPS, read another revision. */
export function storesAt(files: RepositoryFiles, stores: readonly SecretStore[]): readonly SecretStore[] {
  return stores.map((store) => ({
    ...store,
    read: (references, options) => store.read(references, { ...options, files }),
  }));
}
