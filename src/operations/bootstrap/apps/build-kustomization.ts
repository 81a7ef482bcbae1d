import { configuredSchemes } from "../../../desired/secrets/configured-schemes.ts";
import { UserError } from "../../../shared/errors.ts";
import { sopsValue } from "../../../talos/references/check-references.ts";
import { findReferences } from "../../../talos/references/find-references.ts";
import { type ConfigNode, childrenOf, nodeAt } from "../../../talos/tree/config-node.ts";
import { parseYaml } from "../../../talos/tree/parse-yaml.ts";
import { toPlain } from "../../../talos/tree/to-plain.ts";
import type { StageSource } from "../stage.ts";
import { collectInputs } from "./collect-inputs.ts";
import type { Kustomization } from "./read-kustomization.ts";
import { textAt } from "./to-object.ts";

/** The start of a template expression such as `{{ ENV.TOKEN }}`, which kustomize doesn't render. */
const templateVariable = /\{\{[- ]*ENV\b/;

/**
 * Builds a kustomization's objects. Secret references stay unresolved, so kustomize never sees their values.
 * @returns undefined if neither kustomize nor kubectl is installed
 */
export async function buildKustomization(
  { folder, inputs }: Kustomization,
  { cluster, context, kustomize }: StageSource,
): Promise<readonly ConfigNode[] | undefined> {
  const include = cluster.bootstrap?.include ?? [];
  // Without releases, this reads only the paths in `include`.
  const included = await collectInputs([], { files: context.files, appsDirectory: "", include });
  const text = await kustomize(folder, new Map([...included, ...inputs]), context);
  if (text === undefined) return undefined;

  if (templateVariable.test(text)) {
    throw invalid(folder, "it has a template variable", "Write a secret reference, or move the object to a template.");
  }

  // Line numbers in kustomize's output match no source file, so errors point to the folder.
  const origins = text.split("\n").map(() => ({ file: folder }));
  const documents = parseYaml(text, { file: folder, origins });

  // A `secretGenerator` encodes a reference or an encrypted file, which would then be applied as the secret itself.
  const values = documents.flatMap(decodeSecretData);
  const schemes = configuredSchemes(cluster.secrets);
  if (values.some((text) => findReferences({ text, quoted: false }, schemes).length > 0)) {
    throw invalid(folder, "a Secret has a secret reference in base64", "Use stringData instead of secretGenerator.");
  }
  if (values.some((text) => text.includes(sopsValue))) {
    throw invalid(folder, "a Secret has a SOPS-encrypted value in base64", "Use stringData with a ref+sops reference.");
  }
  return documents;
}

/** Returns the decoded values under a Secret's `data`. Other objects have none. */
function decodeSecretData(document: ConfigNode): readonly string[] {
  const data = textAt(document, "kind") === "Secret" && nodeAt(document, "data");
  if (!data) return [];

  return [...childrenOf(data)].map(([, value]) => Buffer.from(String(toPlain(value)), "base64").toString());
}

function invalid(folder: string, reason: string, hint: string): UserError {
  return new UserError(`Cannot use the kustomization ${folder}: ${reason}`, { code: "config_invalid", hint });
}
