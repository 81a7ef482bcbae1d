import { logLine } from "../../../report/text/terminal.ts";
import type { CommandCall } from "../../terminal/command.ts";
import { askSecret, canAsk } from "../../terminal/confirm.ts";
import { findAgeKey } from "./find-age-key.ts";
import { type CredentialContext, type CredentialResult, type SecretValues, tryCredential } from "./try-credential.ts";

export interface Credential {
  /** The credential's parts, by secret name. Parts that the user skipped are omitted. */
  readonly values: SecretValues;
  /** Where each part came from, such as `$SOPS_AGE_KEY`. Pasted parts have no entry. */
  readonly sources: Readonly<Record<string, string>>;
  readonly result: CredentialResult | undefined;
}

const sopsKey = "your local SOPS key";

/**
 * Reads a credential's parts from the environment variables in `names`, or prompts for them, and tests the credential.
 *
 * If the test fails, prompts again until the credential is accepted or the user skips it.
 */
export async function askCredential(names: readonly string[], context: CredentialContext): Promise<Credential> {
  const { call } = context;
  let credential = await collect(names, call.environment, context);
  while (credential.result?.kind === "fails" && shouldPrompt(call)) {
    const { reason, hint = "" } = credential.result;
    call.output.say(logLine(`${reason}. ${hint}`.trim()));
    // Pass no environment, which would only supply the rejected value again.
    credential = await collect(names, {}, context);
  }
  return credential;
}

async function collect(
  names: readonly string[],
  environment: CommandCall["environment"],
  context: CredentialContext,
): Promise<Credential> {
  const values: Record<string, string> = {};
  const sources: Record<string, string> = {};

  for (const name of names) {
    const fromEnvironment = environment[name];
    if (fromEnvironment) {
      values[name] = fromEnvironment;
      sources[name] = `$${name}`;
      continue;
    }

    const localAgeKey = name === "SOPS_AGE_KEY" ? await findAgeKey(context) : undefined;
    const value = shouldPrompt(context.call) ? await askForValue(context.call, name, localAgeKey) : localAgeKey;
    if (!value) continue;

    values[name] = value;
    if (value === localAgeKey) sources[name] = sopsKey;
  }
  return { values, sources, result: await tryCredential(values, context) };
}

function shouldPrompt(call: CommandCall): boolean {
  return canAsk(call) && !call.options.flag("yes") && !call.options.flag("dryRun");
}

async function askForValue(
  call: CommandCall,
  name: string,
  localAgeKey: string | undefined,
): Promise<string | undefined> {
  const prompt = localAgeKey
    ? `Paste ${name} (hidden; Enter uses ${sopsKey}; "none" skips): `
    : `Paste ${name} (hidden; Enter skips): `;
  for (;;) {
    const value = await askSecret(call, prompt);
    if (value === "") return localAgeKey;
    if (value === "none") return undefined;
    if (!name.endsWith("_URL") || /^https?:\/\/./.test(value)) return value;
    call.output.say("Paste the full URL, including https://.");
  }
}
