import type { SecretsBundle } from "../../../talos/generate/secrets-bundle.ts";
import { parseYaml } from "../../../talos/tree/parse-yaml.ts";
import { parseSecretsBundle, readSecretsBundle } from "../read-secrets-bundle.ts";
import { aescbcVariable } from "./field-patches.ts";
import { isEncrypted, type Talconfig } from "./talconfig.ts";
import { hasMark } from "./variables.ts";

/** Reads the secrets bundle. If it has variables, `marked` is its text with marks in their place. */
export async function readBundle(talconfig: Talconfig): Promise<{ bundle: SecretsBundle; marked?: string }> {
  const { bundleFile: file, files, variables } = talconfig;
  const source = (await files.read(file)) ?? "";
  const text = isEncrypted(source) || !source.includes("$") ? "" : variables.markYaml(source, { file });
  const marked = hasMark(text) ? text : undefined;
  const bundle = marked
    ? parseSecretsBundle(parseYaml(marked, { file })[0], file)
    : await readSecretsBundle(file, talconfig, talconfig);

  const { aescbc } = bundle;
  if (aescbc)
    variables.known.set(aescbcVariable, {
      kind: "plain",
      text: variables.withReferences(aescbc.text),
      origin: aescbc.origin,
    });
  return { bundle, marked };
}
