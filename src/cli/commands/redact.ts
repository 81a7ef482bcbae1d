import { createRedactor } from "../../diff/redaction/create-redactor.ts";
import { UserError } from "../../shared/errors.ts";
import { encodeMachineConfig, type MachineConfig, parseMachineConfig } from "../../talos/tree/machine-config.ts";
import type { CommandCall, ExitCode } from "../terminal/command.ts";
import { readInput } from "../terminal/files.ts";

/** Prints a file or stdin with its secrets redacted: a config by field, other text by pattern. */
export async function run({ args, output, directory, signal }: CommandCall): Promise<ExitCode> {
  const [path = "-"] = args;
  const text = await readInput(path, directory, signal);
  const config = readConfig(text, path);
  if (config === undefined) output.say("note: the input isn't YAML, so secrets are redacted by pattern only");

  const redacted = config === undefined ? createRedactor().text(text) : redactConfig(config);
  if (output.json) output.writeJson({ kind: config === undefined ? "text" : "config", text: redacted });
  else output.write(redacted);
  return 0;
}

/** Matches a config's top-level key. Configs must not be redacted by pattern, which would miss passwords. */
const configLine = /^(machine|cluster|apiVersion|kind|contexts):/m;

/** Parses the text as a config. Returns undefined if it isn't YAML, and throws for a broken config. */
function readConfig(text: string, file: string): MachineConfig | undefined {
  try {
    const config = parseMachineConfig(text, { file });
    return config.documents.length > 0 ? config : undefined;
  } catch (error) {
    if (error instanceof UserError && !configLine.test(text)) return undefined;
    throw error;
  }
}

/**
 * Encodes a config with its secrets redacted. References stay readable.
 *
 * @param inGit the same config before its references were resolved, if it comes from the repository.
 * @throws UserError `config_invalid` if a secret would still be visible
 */
export function redactConfig(config: MachineConfig, inGit?: MachineConfig): string {
  const redactor = createRedactor();
  if (inGit) redactor.addSource(inGit, "trusted");
  redactor.learn(config);

  const documents = config.documents.map((document) => ({
    ...document,
    root: redactor.tree(document.root, document.id),
  }));
  const text = encodeMachineConfig({ documents }, { secrets: "redact" });

  if (redactor.isClean(text)) return text;
  throw new UserError("Cannot show the config: a secret could not be redacted", {
    code: "config_invalid",
    hint: "Check whether a secret's value also appears in a public field. To print everything, use --show-secrets.",
  });
}
