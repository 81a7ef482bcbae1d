/** Resolves `ref+sops://FILE#/path/of/key` from the files of one revision. */
import type { SecretReference } from "../../talos/references/find-references.ts";
import type { RepositoryFiles } from "../cluster/repository-files.ts";
import type { SecretLookup } from "../secrets/secret-store.ts";
import { decryptSops } from "./decrypt-sops.ts";
import { parseSopsFile, scalarBelow, sopsVersionOf } from "./sops-file.ts";
import { parseSopsPlace } from "./sops-place.ts";

interface SopsAccess {
  readonly files: RepositoryFiles;
  /** The text of an age key file. */
  readonly keys: string;
  readonly signal: AbortSignal;
}

/** Looks up `ref+sops://` references, and returns the results in their order. Each file is decrypted once. */
export async function lookUpSops(
  references: readonly SecretReference[],
  access: SopsAccess,
): Promise<readonly SecretLookup[]> {
  const places = references.map(parseSopsPlace);
  const names = [...new Set(places.map(({ file }) => file))];
  const documentsByFile = new Map(
    await Promise.all(names.map(async (file) => [file, await decryptFile(file, access)] as const)),
  );

  return places.map(({ file, version, steps }) => {
    const documents = documentsByFile.get(file);
    if (documents === undefined) return { kind: "missing", reason: `there is no file ${file}` };

    // Several documents can have the same path. `version`, a hash of the ciphertext, tells them apart.
    const index = documents.encrypted
      .map((root) => scalarBelow(root, steps))
      .findIndex((node) => node !== undefined && (version === undefined || sopsVersionOf(node) === version));
    const value = scalarBelow(documents.decrypted[index], steps)?.text;
    if (value === undefined) return { kind: "missing", reason: `${file} has no single value at that path` };
    return { kind: "found", value, exact: value };
  });
}

async function decryptFile(file: string, { files, keys, signal }: SopsAccess) {
  const text = await files.read(file, { signal });
  if (text === undefined) return undefined;
  const source = parseSopsFile(text, file);
  return { encrypted: source.documents, decrypted: await decryptSops(source, keys) };
}
