import { visit } from "yaml";
import { buildScalar } from "../../../talos/tree/build-map.ts";
import type { ScalarNode } from "../../../talos/tree/config-node.ts";
import { parseDocuments } from "../../../talos/tree/parse-documents.ts";
import { placeholder } from "../../../talos/tree/placeholder.ts";
import { refusal } from "../../config/remarks.ts";
import { readRequired } from "../../sops/read-with-references.ts";
import { sopsVersionOf } from "../../sops/sops-file.ts";
import { patchPathOf, skipIfGitIgnored } from "./read-patch.ts";
import { isEncrypted, type Talconfig } from "./talconfig.ts";

/** The code of the warning that an included file may be formatted differently than by talhelper. */
export const reformatted = "file_reformatted";

/**
 * Reads the `@FILE` of a machine file or an inline manifest.
 *
 * Unless it is verbatim, talhelper reformats it as YAML without comments, and substitutes its variables.
 */
export async function includeFile(
  entry: ScalarNode,
  { isVerbatim }: { readonly isVerbatim: boolean },
  talconfig: Talconfig,
): Promise<ScalarNode> {
  const { files, variables, remarks, allowsPlaceholders } = talconfig;
  const file = patchPathOf(entry, talconfig);
  const origin = { file, line: 1 };
  if (await skipIfGitIgnored(file, talconfig)) return buildScalar(placeholder(file), entry.origin);

  const content = buildScalar(await readRequired(file, files), origin);
  // A working tree may hold keys that aren't in Git.
  if (content.text.includes("AGE-SECRET-KEY-"))
    throw refusal(entry, `Cannot include ${file}: it contains an age key`, "Move the key into an encrypted patch.");
  if (isEncrypted(content.text)) {
    if (allowsPlaceholders) return buildScalar(placeholder(`${file}/${sopsVersionOf(content)}`), origin);
    throw refusal(entry, "Cannot include an encrypted file", "Move it into an encrypted patch.");
  }

  talconfig.plainFiles.add(file);
  if (isVerbatim) return content;

  if (!allowsPlaceholders) {
    const hint = "Set skipEnvsubst: true to use the file as it is. If it has variables, write its text here instead.";
    remarks.warn(reformatted, entry, "talhelper reformats this file as YAML, so its exact text is unknown", hint);
  }
  return buildScalar(variables.withPlainValues(variables.markText(reformat(content.text), origin)), origin);
}

function reformat(source: string): string {
  const { documents } = parseDocuments(source);
  if (documents.some(({ errors }) => errors.length > 0)) return source;

  const texts = documents.map((document) => {
    const noComments = { comment: null, commentBefore: null, spaceBefore: false };
    visit(document, {
      Value(_, node) {
        Object.assign(node, noComments);
      },
    });
    return Object.assign(document, noComments).toString({
      lineWidth: 0,
      directives: false,
      flowCollectionPadding: false,
    });
  });
  return texts.join("---\n");
}
