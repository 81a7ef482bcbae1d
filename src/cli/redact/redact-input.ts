/** Redacts text that a user wants to share. A machine config is either redacted by field, or not printed at all. */

import { stripVTControlCharacters } from "node:util";
import { createRedactor } from "../../diff/redaction/create-redactor.ts";
import { UserError } from "../../shared/errors.ts";
import { findField } from "../../talos/fields/find-field.ts";
import { type ConfigNode, nodeAt, scalarAt } from "../../talos/tree/config-node.ts";
import { encodeYaml } from "../../talos/tree/encode-yaml.ts";
import { type ConfigDocument, type MachineConfig, parseMachineConfig } from "../../talos/tree/machine-config.ts";
import { parseYaml } from "../../talos/tree/parse-yaml.ts";
import { findConfigTrace } from "./find-config-trace.ts";
import { withoutFreeText, withoutNamedValues } from "./redact-by-name.ts";
import { redactConfig } from "./redact-config.ts";

export interface RedactedInput {
  /** A machine `config` is redacted by field. Other `text`, including other YAML, is redacted by name and pattern. */
  readonly kind: "config" | "text";
  readonly text: string;
}

/**
 * Redacts a machine config, the output of `talosctl get machineconfig`, other YAML, or a log.
 *
 * @throws UserError `config_invalid` if the input holds a config in any other form
 */
export function redactInput(input: string, file: string): RedactedInput {
  const text = stripVTControlCharacters(input).replace(/\r\n?/g, "\n");
  const configs = findLiveConfigs(text, file) ?? [text];
  const results = [...new Set(configs)].map((config) => redactText(config, file));
  return {
    kind: results.some(({ kind }) => kind === "text") ? "text" : "config",
    text: results.map((result) => result.text).join("---\n"),
  };
}

/**
 * Returns the configs in the YAML or JSON that `talosctl get machineconfig` prints, or undefined for other text.
 *
 * There is a resource for each node and ID, with the config under `spec`: https://github.com/siderolabs/talos/issues/8980
 */
function findLiveConfigs(text: string, file: string): readonly string[] | undefined {
  // With `-o json`, the resources follow each other without a separator.
  const documents = attempt(() => parseYaml(text.replace(/^(?=\{)/gm, "---\n"), { file }));
  if (!Array.isArray(documents) || documents.length === 0) return undefined;

  const configs = documents.map(specOf);
  return configs.every((config) => config !== undefined) ? configs : undefined;
}

function specOf(resource: ConfigNode): string | undefined {
  const spec = nodeAt(resource, "spec");
  if (!spec || scalarAt(resource, "metadata.type")?.text !== "MachineConfigs.config.talos.dev") return undefined;
  return spec.kind === "scalar" ? spec.text : encodeYaml(spec, { secret: String });
}

function redactText(text: string, file: string): RedactedInput {
  const parsed = attempt(() => parseMachineConfig(text, { file }));
  const yaml = parsed instanceof UserError || parsed.documents.length === 0 ? undefined : parsed;
  if (yaml?.documents.every(isTalosDocument)) return { kind: "config", text: redactConfig(yaml) };

  refuseHiddenConfig(text, file, parsed);
  if (yaml !== undefined) return { kind: "text", text: redactConfig(withoutFreeText(yaml)) };
  return { kind: "text", text: withoutNamedValues(createRedactor().liveText(text)) };
}

function attempt<Result>(parse: () => Result): Result | UserError {
  try {
    return parse();
  } catch (error) {
    if (error instanceof UserError) return error;
    throw error;
  }
}

/** Checks that Talos' fields apply to a document. In a kind that we don't know yet, all text is hidden. */
function isTalosDocument({ id, root }: ConfigDocument): boolean {
  if (id.kind !== undefined) return id.apiVersion === "v1alpha1";
  return [...root.entries.keys()].every((key) => findField(undefined, [key]) !== undefined);
}

function refuseHiddenConfig(text: string, file: string, parsed: MachineConfig | UserError): void {
  const line = findConfigTrace(text);
  if (line === undefined) return;

  const message = `Cannot redact ${file}: line ${line} seems to be part of a machine config, a Secret or a diff, whose secrets can't be identified here`;
  const hint =
    "Remove that part, or pass a machine config on its own. The output of `talosctl get machineconfig` works too.";
  throw new UserError(message, {
    code: "config_invalid",
    location: { file, line },
    hint: parsed instanceof UserError ? `${hint} The input isn't valid as a config: ${parsed.message}.` : hint,
  });
}
