import type { SecretsBundle } from "../../../talos/generate/secrets-bundle.ts";
import { parseYaml } from "../../../talos/tree/parse-yaml.ts";
import { parseSecretsBundle, readSecretsBundle } from "../read-secrets-bundle.ts";
import { aescbcVariable } from "./field-patches.ts";
import { isEncrypted, type Talconfig } from "./talconfig.ts";
import { hasMark } from "./variables.ts";

/**
 * Reads talhelper's secrets bundle, such as `talsecret.sops.yaml`.
 *
 * A bundle that isn't encrypted can take its values from variables, as in `token: ${TRUSTD_TOKEN}`. Each variable then
 * becomes a `mark`, which is filled in later like those in talconfig.yaml. Any other bundle is read as in other
 * layouts.
 *
 * It also changes `talconfig.variables`: if the bundle has an AES-CBC key, it defines `aescbcVariable`, from which
 * field-patches.ts sets `cluster.aescbcEncryptionSecret`. So call it before those patches are built.
 * @returns the bundle, and in `marked` its text with the marks, if it has variables
 */
export async function readBundle(talconfig: Talconfig): Promise<{ bundle: SecretsBundle; marked?: string }> {
  const { bundleFile: file, files, variables } = talconfig;
  const source = (await files.read(file)) ?? "";
  const mayHaveVariables = !isEncrypted(source) && source.includes("$");
  const text = mayHaveVariables ? variables.markYaml(source, { file }) : "";
  const marked = hasMark(text) ? text : undefined;
  const bundle = marked
    ? parseSecretsBundle(parseYaml(marked, { file })[0], file)
    : await readSecretsBundle(file, talconfig, talconfig);

  const { aescbc } = bundle;
  if (aescbc)
    variables.byName.set(aescbcVariable, {
      kind: "plain",
      text: variables.withReferences(aescbc.text),
      origin: aescbc.origin,
    });
  return { bundle, marked };
}
