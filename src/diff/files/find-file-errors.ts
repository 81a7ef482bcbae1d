/** Finds what is wrong with a plain patch, whichever config it is applied to. */

import { type Note, UserError } from "../../shared/errors.ts";
import { parsePatch } from "../../talos/merge/parse-patch.ts";
import type { ConfigDocument } from "../../talos/tree/machine-config.ts";
import { parseDocuments } from "../../talos/tree/parse-documents.ts";
import { parseYaml, YamlContentError } from "../../talos/tree/parse-yaml.ts";
import type { ConfigValue } from "../../talos/validation/config-value.ts";
import { controllerCode } from "../../talos/validation/finding.ts";
import { validateConfig } from "../../talos/validation/validate-config.ts";
import { unconditionalYaml } from "./mask-template.ts";

/** The errors that a patch alone proves. Missing or conflicting values can only be judged in a complete config. */
const certainCodes = [
  "document_kind_unknown",
  "key_unknown",
  "type_wrong",
  "value_invalid",
  "file_breaks_boot",
  controllerCode,
];

/** Placeholders that scripts replace with sed: `NODE_IP`, `<ip>`, `__ip__`, `@ip@`, `$ip`. */
const scriptPlaceholder = /[A-Z]{2}[A-Z_]{2}|^[A-Z_]+$|<[^<>]*>|__|[@%$]/;

/** Placeholders that make the YAML invalid until a script replaces them. */
const unparsablePlaceholder = /@\w+@|%\w+%|<%|^ *\$\w+$/m;

/** Returns the errors that the head introduces. Returns none if the base already had a syntax error. */
export async function findNewFileErrors(file: string, head: string, base = ""): Promise<readonly Note[]> {
  if (findSyntaxError(file, base) !== undefined) return [];

  const syntaxError = findSyntaxError(file, head);
  if (syntaxError !== undefined) return unparsablePlaceholder.test(head) ? [] : [syntaxError];

  // Ignore list indexes, which shift when an item is inserted above an existing error.
  const keyOf = ({ message }: Note) => message.replace(/\[\d+\]/g, "[]");
  const baseErrors = new Set((await validatePatch(file, base)).map(keyOf));
  return (await validatePatch(file, head)).filter((note) => !baseErrors.has(keyOf(note)));
}

/** Checks whether the YAML of a template is broken at this line, whichever values it gets. */
export function isBrokenAt(line: number, file: string, template: string): boolean {
  return (
    !unparsablePlaceholder.test(template) && findSyntaxError(file, unconditionalYaml(template))?.location?.line === line
  );
}

/** Returns the file's YAML syntax error, if any. Unknown tags and our parser's own limits don't count. */
function findSyntaxError(file: string, text: string): Note | undefined {
  try {
    parseYaml(text, { file, isSource: true });
    return undefined;
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    if (error.location?.line === undefined) return undefined;

    // `parseYaml` also refuses some valid YAML, so check whether the YAML library finds an error too.
    const isBroken = parseDocuments(text).documents.some(
      ({ errors }) => errors[0] && errors[0].code !== "RESOURCE_EXHAUSTION",
    );
    if (!isBroken && !(error instanceof YamlContentError)) return undefined;
    return { code: error.code, severity: "error", message: error.message, hint: error.hint, location: error.location };
  }
}

async function validatePatch(file: string, text: string): Promise<readonly Note[]> {
  const config = { documents: mergedDocuments(file, text) };
  const ignores = (value: ConfigValue) => value.field !== undefined && scriptPlaceholder.test(value.text);
  const notes = await validateConfig(config, { talosVersion: undefined, mayBeNewer: true, ignores });
  return notes.filter(({ code }) => certainCodes.includes(code));
}

/** Returns the documents of a strategic merge patch. JSON patches and other tools' files have none. */
function mergedDocuments(file: string, text: string): readonly ConfigDocument[] {
  try {
    const patch = parsePatch(text, { file });
    if (patch.kind !== "strategic") return [];
    const isKubernetesObject = (apiVersion = "") => apiVersion === "v1" || apiVersion.includes("/");
    return patch.documents.flatMap(({ id, root }) =>
      root && !isKubernetesObject(id.apiVersion) ? [{ id, root }] : [],
    );
  } catch (error) {
    if (error instanceof UserError) return [];
    throw error;
  }
}
