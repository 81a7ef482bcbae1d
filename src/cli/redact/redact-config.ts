import { createRedactor } from "../../diff/redaction/create-redactor.ts";
import { UserError } from "../../shared/errors.ts";
import { encodeMachineConfig, type MachineConfig } from "../../talos/tree/machine-config.ts";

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
    hint: "Check whether a secret's value also appears in a public field. To print a rendered config in full, use --show-secrets.",
  });
}
