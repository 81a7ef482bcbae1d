import { posix } from "node:path";
import { refusal } from "../../../desired/config/remarks.ts";
import { aescbcVariable } from "../../../desired/layouts/talhelper/field-patches.ts";
import { readBundle } from "../../../desired/layouts/talhelper/read-bundle.ts";
import { isEncrypted, type Talconfig } from "../../../desired/layouts/talhelper/talconfig.ts";
import { hasMark, replaceMarks, type Variable, type Variables } from "../../../desired/layouts/talhelper/variables.ts";
import { decryptSops } from "../../../desired/sops/decrypt-sops.ts";
import { parseSopsFile } from "../../../desired/sops/sops-file.ts";
import { UserError } from "../../../shared/errors.ts";
import { isReference } from "../../../talos/references/find-references.ts";
import { comparisonKey, type ScalarNode, scalarsOf } from "../../../talos/tree/config-node.ts";
import { parseYaml } from "../../../talos/tree/parse-yaml.ts";

/**
 * Reads the secrets bundle for the new layout. Throws if an unencrypted secret would be copied.
 *
 * The existing file is reused, unless it has variables. In that case, the result includes the `text` of a new file with
 * secret references instead of the variables.
 */
export async function convertBundle(talconfig: Talconfig) {
  const { bundleFile: file, variables } = talconfig;
  const source = await talconfig.files.read(file);
  if (source === undefined) {
    const hint = "Add the cluster's talsecret.sops.yaml next to this file, or pass its path with --secret-file.";
    throw refusal(talconfig.written, "Cannot find the secrets bundle", hint);
  }

  // `marked` is the bundle's text with a placeholder (a "mark") for each variable.
  const { bundle, marked = "" } = await readBundle(talconfig);

  // The AES-CBC encryption secret is passed to a patch as a variable, so it leaves the bundle even without marks.
  const { aescbc } = bundle;
  if (isEncrypted(source)) {
    talconfig.encryptedFiles.set(file, parseSopsFile(source, file));
    if (aescbc) variables.addEncrypted(aescbcVariable, file, `secrets/${aescbcVariable}`, aescbc);
  }

  // A plain secret may be in a file that Git ignores, so it is never copied.
  let copied: readonly ScalarNode[] = [];
  if (hasMark(marked)) copied = parseYaml(marked, { file }).flatMap(scalarsOf);
  else if (aescbc) copied = [aescbc];
  const plainSecret = copied.find(({ text }) => text !== "" && !isReference(variables.withReferences(text)));
  if (plainSecret)
    throw refusal(plainSecret, "A secret of the bundle would be copied in plain text", "Encrypt its file with SOPS.");
  if (!hasMark(marked)) return { bundle, file };

  const text = replaceMarks(marked, (name) => {
    const variable = variables.byName.get(name);
    return variable?.kind === "shell" ? `ref+envsubst://$${name}` : variable?.text;
  });
  return { bundle, file: posix.join(talconfig.folder, "secret-references.yaml"), text };
}

/**
 * Reports errors for encrypted files without an age recipient, and for secrets that talhelper may alter. A file that
 * can't be decrypted only causes a warning.
 *
 * talhelper interprets some characters in a decrypted value, but the new layout inserts the value literally.
 */
export async function checkEncrypted(
  { encryptedFiles: encrypted, variables, remarks, bundleFile }: Talconfig,
  readKeys: () => Promise<string>,
): Promise<void> {
  for (const [file, source] of encrypted) {
    const place = { origin: { file } };
    if (!comparisonKey(source.metadata).includes("AGE ENCRYPTED FILE")) {
      remarks.addError(
        refusal(
          source.metadata ?? place,
          `${file} has no age recipient`,
          "Add one to .sops.yaml, and run sops updatekeys.",
        ),
      );
      continue;
    }
    if (file === bundleFile) continue;

    try {
      const values = (await decryptSops(source, await readKeys())).flatMap(scalarsOf);
      const hint = "Change the secret first. See docs/guides/layouts.md#secrets.";
      for (const node of values.filter((value) => mayBeAlteredByTalhelper(value, variables)))
        remarks.addError(refusal(node, "talhelper may change this secret, because it has special characters", hint));
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      remarks.warn(
        "secrets_unchecked",
        place,
        `Secrets were compared only by name: ${error.message}`,
        "With the age key, migrate also finds values that talhelper changes, such as those with a $.",
      );
    }
  }
}

/** Matches `$NAME`, `${`, `$$` and `{{`. */
const specialInPatch = /\$[\w{$]|\{\{/;
/** Matches a variable, a backslash, line break or `'`, leading YAML syntax, a comment, or surrounding whitespace. */
const specialInEnvFile = /\$[A-Z\d_{]|[\\\n']|^[[{"&*!#\s]|\s#|\s$/;

function mayBeAlteredByTalhelper({ text, origin }: ScalarNode, { byName, uses }: Variables): boolean {
  const isInFile = (variable: Variable) => variable.origin?.file === origin?.file;
  const isEnvFile = [...byName.values()].some(isInFile);
  if (!isEnvFile) return specialInPatch.test(text);

  const isUsed = uses.some(({ variable }) => isInFile(variable) && variable.origin?.line === origin?.line);
  return isUsed && specialInEnvFile.test(text);
}
