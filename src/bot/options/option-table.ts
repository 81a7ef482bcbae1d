import type { OptionProblem } from "./bot-options.ts";

/** The bot's environment variables. Most have the same names as in Probot. */
export interface OptionRow {
  readonly name: string;
  readonly about: string;
  readonly hint: string;
}

const defaultHint = "Unset it to use the default.";

export const optionTable = [
  {
    name: "APP_ID",
    about: "ID of the GitHub App",
    hint: 'Run talos-chatops setup --bot new in your repository, or take the "App ID" from the App\'s page.',
  },
  {
    name: "PRIVATE_KEY",
    about: "the App's private key: PEM (line breaks can be \\n) or base64-encoded PEM",
    hint: "Generate a key on the App's settings page. Set PRIVATE_KEY to its content, or PRIVATE_KEY_PATH to its path.",
  },
  {
    name: "PRIVATE_KEY_PATH",
    about: "path of the private key, instead of PRIVATE_KEY",
    hint: "Set it to a .pem file that the bot's user can read.",
  },
  {
    name: "WEBHOOK_SECRET",
    about: "the App's webhook secret, at least 32 bytes; only needed with a public address",
    hint: "Generate one with `openssl rand -hex 32`, and also set it on the App's settings page.",
  },
  {
    name: "WEBHOOK_SECRET_PREVIOUS",
    about: "the previous secret, during a rotation",
    hint: "Set it only while you rotate the webhook secret.",
  },
  { name: "WEBHOOK_PATH", about: "webhook path (default: /api/github/webhooks)", hint: 'Start the path with "/".' },
  { name: "HOST", about: "address to listen on; use 0.0.0.0 in a container (default: 127.0.0.1)", hint: defaultHint },
  { name: "PORT", about: "port to listen on (default: 3000)", hint: "Use a number from 0 to 65535." },
  {
    name: "GHE_HOST",
    about: "host of a GitHub Enterprise Server, or of a GitHub Enterprise Cloud on ghe.com",
    hint: "Use only the host name, such as github.example.com.",
  },
  {
    name: "GITHUB_API_URL",
    about: "URL of GitHub's REST API, instead of GHE_HOST (default: https://api.github.com)",
    hint: "Use an https:// URL. Plain HTTP works only for localhost.",
  },
  { name: "LOG_LEVEL", about: "debug, info, warn or error (default: info)", hint: "Use debug, info, warn or error." },
  {
    name: "SETTINGS_PATH",
    about: "settings file in each repository (default: .github/talos-chatops.yaml)",
    hint: "Use a path relative to the repository root.",
  },
] as const satisfies readonly OptionRow[];

export type OptionName = (typeof optionTable)[number]["name"];

/** Writes the text of `--help`. */
export function formatUsage(): string {
  const width = Math.max(...optionTable.map(({ name }) => name.length));
  const rows = optionTable.map(({ name, about }) => `  ${name.padEnd(width)}  ${about}`);
  return `talos-chatops-bot: the GitHub App that turns comments on pull requests into operations on Talos clusters.

Usage: talos-chatops-bot [<environment file> | --help | --version]

It handles GitHub's events until it receives SIGTERM or SIGINT. Without a file and without APP_ID, it reads the file
that talos-chatops setup --bot new wrote. Environment variables override those in the file:

${rows.join("\n")}

Endpoints: /healthz (liveness), /readyz (readiness), /metrics (Prometheus).

Exit codes: 0 stopped by a signal, 1 failed, 2 an option is missing or invalid.
`;
}

/** Writes an error line and a hint line for each invalid option. */
export function formatProblems(problems: readonly OptionProblem[]): string {
  return problems.map(({ name, problem, hint }) => `error: ${name} ${problem}\nhint: ${hint}\n`).join("");
}
