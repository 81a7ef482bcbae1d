/** The command line of `talos-chatops-bot setup`. */
import { resolve } from "node:path";
import { parseArgs } from "node:util";
import { UserError } from "../../shared/errors.ts";
import { type FinishedSetup, runSetup } from "./run-setup.ts";

export const setupUsage = `Usage: talos-chatops-bot setup --url <address> [options]

Registers the bot's GitHub App in the browser, and saves its ID, key and secret in an environment file.

  --url <address>        the bot's public URL, such as https://talos-bot.example.com
  --organization <name>  owner of the App (default: your account)
  --name <name>          name of the App (default: talos-chatops)
  --output <file>        file to write (default: .env)
  --port <port>          port of the local setup page (default: a free port)

For a GitHub Enterprise Server set GHE_HOST.
`;

interface SetupCall {
  readonly args: readonly string[];
  readonly serverUrl: string;
  readonly apiUrl: string;
  readonly directory: string;
  readonly say: (line: string) => void;
  readonly signal: AbortSignal;
}

/**
 * Parses the arguments of `setup`, and registers the App.
 *
 * @throws UserError `input_invalid` for a missing or invalid argument
 */
export async function runSetupCommand(call: SetupCall): Promise<FinishedSetup> {
  const { serverUrl, apiUrl, directory, say, signal } = call;
  const { url, organization, name, port, output: envFile = ".env" } = readArguments(call.args);
  if (url === undefined) throw invalid("--url is missing");

  return runSetup({
    webUrl: serverUrl,
    apiUrl,
    webhookUrl: url,
    organization,
    name,
    envPath: resolve(directory, envFile),
    port: readPort(port ?? "0"),
    say,
    signal,
  });
}

function readArguments(args: readonly string[]) {
  const option = { type: "string" } as const;
  // Not `--env-file`: Node.js reads that flag itself, even after the name of the script.
  const options = { url: option, organization: option, name: option, output: option, port: option };

  try {
    return parseArgs({ args: [...args], options }).values;
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
    throw invalid(error.message.split(".")[0] ?? "unknown option");
  }
}

function readPort(text: string): number {
  const port = Number(text);
  if (/^\d{1,5}$/.test(text) && port < 65_536) return port;
  throw invalid("--port must be a number from 0 to 65535");
}

function invalid(reason: string): UserError {
  return new UserError(`Cannot set up the App: ${reason}`, {
    code: "input_invalid",
    hint: "Run talos-chatops-bot setup --help.",
  });
}
