import { redactInput } from "../redact/redact-input.ts";
import type { CommandCall, ExitCode } from "../terminal/command.ts";
import { readInput } from "../terminal/files.ts";

/** Prints a file or stdin with its secrets redacted: a config by field, other text by pattern. */
export async function run({ args, output, directory, signal }: CommandCall): Promise<ExitCode> {
  const [path = "-"] = args;
  const redacted = redactInput(await readInput(path, directory, signal), path === "-" ? "stdin" : path);
  if (redacted.kind === "text")
    output.say("note: the input isn't a machine config in YAML, so secrets are redacted by pattern only");

  if (output.json) output.writeJson(redacted);
  else output.write(redacted.text);
  return 0;
}
