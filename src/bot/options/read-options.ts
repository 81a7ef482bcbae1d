/** Reads the bot's options from the environment, and reports all problems at once. */

import * as z from "zod/mini";
import { parsePrivateKey } from "../../adapters/github/app-credentials.ts";
import { webhookPath } from "../../shared/app-needs.ts";
import { notText } from "../../shared/decode-text.ts";
import { UserError } from "../../shared/errors.ts";
import { type BotOptions, logLevels, type OptionProblem } from "./bot-options.ts";
import { type OptionName, optionTable } from "./option-table.ts";

export type ReadOptions =
  | { readonly kind: "options"; readonly options: BotOptions }
  | { readonly kind: "problems"; readonly problems: readonly OptionProblem[] };

/** Validates the bot's environment variables, and returns the options or all problems. Empty ones count as unset. */
export function readOptions(environment: NodeJS.ProcessEnv, readFile: (path: string) => string): ReadOptions {
  const variables = Object.fromEntries(optionTable.map(({ name }) => [name, environment[name]?.trim() || undefined]));
  const result = schema.safeParse(variables);
  const key = readPrivateKey(variables["PRIVATE_KEY"], variables["PRIVATE_KEY_PATH"], readFile);
  if (!result.success || typeof key !== "string") {
    const problems = (result.error?.issues ?? []).map((issue) => toProblem(String(issue.path[0]), issue.message));
    if (typeof key !== "string") problems.push(key);
    return { kind: "problems", problems };
  }

  const { data } = result;
  return {
    kind: "options",
    options: {
      appId: data.APP_ID,
      privateKey: key,
      webhookSecrets: [data.WEBHOOK_SECRET, data.WEBHOOK_SECRET_PREVIOUS].filter((secret) => secret !== undefined),
      webhookPath: data.WEBHOOK_PATH,
      host: data.HOST,
      port: data.PORT,
      ...findAddresses(data.GITHUB_API_URL, data.GHE_HOST),
      logLevel: data.LOG_LEVEL,
      settingsPath: data.SETTINGS_PATH,
    },
  };
}

const text = z.string("is missing");

const wholeNumber = (min: number, max: number) =>
  z.pipe(
    text.check(
      z.refine((value) => /^\d{1,15}$/.test(value) && Number(value) >= min && Number(value) <= max, {
        error: `is not a whole number from ${min} to ${max}`,
      }),
    ),
    z.transform(Number),
  );

const matching = (pattern: RegExp, error: string) => text.check(z.regex(pattern, error));

const secret = text.check((context) => {
  const problem = findSecretProblem(context.value);
  if (problem !== undefined) context.issues.push({ code: "custom", message: problem, input: context.value });
});

/** Matches `.github/talos-chatops.yaml`, but no absolute path and none with `..`. */
const relativeYamlPath = /^(?!\/)(?!.*\.\.)\S+\.ya?ml$/;

const schema = z.object({
  APP_ID: wholeNumber(1, Number.MAX_SAFE_INTEGER),
  WEBHOOK_SECRET: z.optional(secret),
  WEBHOOK_SECRET_PREVIOUS: z.optional(secret),
  WEBHOOK_PATH: z._default(matching(/^\/[\w./-]*$/, 'is not a path that begins with "/"'), webhookPath),
  HOST: z._default(matching(/^[\w.:%-]+$/, "is not a valid listen address"), "127.0.0.1"),
  PORT: z._default(wholeNumber(0, 65_535), 3000),
  GHE_HOST: z.optional(matching(/^[A-Za-z0-9.-]+(:\d{1,5})?$/, "is not a host name")),
  GITHUB_API_URL: z.optional(text.check(z.refine(isSecureApiUrl, { error: "is not a secure URL" }))),
  LOG_LEVEL: z._default(z.enum(logLevels, "is not a log level"), "info"),
  SETTINGS_PATH: z._default(
    matching(relativeYamlPath, "is not the path of a YAML file in a repository"),
    ".github/talos-chatops.yaml",
  ),
}) satisfies z.ZodMiniType<unknown, Partial<Record<OptionName, unknown>>>;

function toProblem(name: string, problem: string): OptionProblem {
  const hint = optionTable.find((row) => row.name === name)?.hint ?? "";
  return { name, problem, hint };
}

/** Returns the key as PKCS#8 PEM, or the problem with its variable. */
function readPrivateKey(
  text: string | undefined,
  path: string | undefined,
  readFile: (path: string) => string,
): string | OptionProblem {
  if (text !== undefined) return parseKey(text, "PRIVATE_KEY");
  if (path === undefined) return toProblem("PRIVATE_KEY", "is missing");

  try {
    return parseKey(readFile(path), "PRIVATE_KEY_PATH");
  } catch (error) {
    const reason = error instanceof UserError ? notText : "cannot be read";
    return toProblem("PRIVATE_KEY_PATH", `points to a file that ${reason}`);
  }
}

function parseKey(text: string, name: OptionName): string | OptionProblem {
  const parsed = parsePrivateKey(text);
  if (parsed.kind === "key") return parsed.key.export({ type: "pkcs8", format: "pem" }).toString();

  const problem = parsed.kind === "not-rsa" ? "is not an RSA key" : "is not a private key in PEM format";
  return toProblem(name, problem);
}

const minBytes = 32;
// A random secret of 32 hex digits fails this check about once in 10^12 times.
const minDistinctCharacters = 6;

// Probot's default secret, and placeholders from examples.
const publicWords = /^development$|change[-_ ]?me|replace|example|placeholder|your[-_ ]|<.*>/i;

/** Says why a webhook secret is weak, if it is. Anyone who can guess the secret can forge deliveries. */
function findSecretProblem(secret: string): string | undefined {
  if (publicWords.test(secret)) return "is a publicly known placeholder";

  const bytes = Buffer.byteLength(secret);
  if (bytes < minBytes) return `is shorter than ${minBytes} bytes`;
  if (new Set(secret).size < minDistinctCharacters) return "is too easy to guess";
  return undefined;
}

/**
 * Checks whether a URL is safe to use for GitHub's API.
 *
 * Tokens are sent there, so plain HTTP is allowed only on loopback.
 */
function isSecureApiUrl(url: string): boolean {
  if (!URL.canParse(url)) return false;

  const { protocol, hostname, username, search, hash } = new URL(url);
  if (username !== "" || search !== "" || hash !== "") return false;

  const isLoopback = /^(127\.0\.0\.1|localhost|\[::1\])$/.test(hostname);
  return protocol === "https:" || (protocol === "http:" && isLoopback);
}

/**
 * Derives GitHub's API and web URLs from an API URL or a host (default: github.com).
 *
 * @param apiUrl wins over `host`
 */
function findAddresses(apiUrl: string | undefined, host: string | undefined): Pick<BotOptions, "apiUrl" | "serverUrl"> {
  if (apiUrl !== undefined) return { apiUrl: withoutSlash(apiUrl), serverUrl: webAddress(new URL(apiUrl)) };
  if (host === undefined || host === "github.com") {
    return { apiUrl: "https://api.github.com", serverUrl: "https://github.com" };
  }

  const enterpriseApiUrl = host.endsWith(".ghe.com") ? `https://api.${host}` : `https://${host}/api/v3`;
  return { apiUrl: enterpriseApiUrl, serverUrl: `https://${host}` };
}

function webAddress({ protocol, host, pathname }: URL): string {
  const isApiHost = host === "api.github.com" || /^api\..+\.ghe\.com$/.test(host);
  const path = withoutSlash(pathname).replace(/\/api\/v3$/, "");
  return `${protocol}//${isApiHost ? host.slice("api.".length) : host}${path}`;
}

function withoutSlash(url: string): string {
  return url.replace(/\/+$/, "");
}
