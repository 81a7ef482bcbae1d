import type { SecretReference } from "../../talos/references/find-references.ts";
import type { RepositoryFiles } from "../cluster/repository-files.ts";

export type SecretLookup =
  /** `exact` keeps its final newlines. It is used if the reference is a whole quoted value. */
  | { readonly kind: "found"; readonly value: string; readonly exact?: string }
  | { readonly kind: "missing"; readonly reason: string };

/**
 * Returns results in the order of the references.
 *
 * @throws UserError `secret_store_unreachable` if the store can't be asked from here, or else `secret_store_failed`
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
