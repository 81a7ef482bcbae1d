/**
 * Registers the GitHub App with GitHub's manifest flow, and saves its credentials in a private environment file.
 * Probot's own setup isn't used: it creates a public App, doesn't check `state`, and opens a channel on a third-party
 * server.
 */

import { randomBytes, timingSafeEqual } from "node:crypto";
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { connectApp, convertManifest, setWebhookSecret } from "../../adapters/github/connect-app.ts";
import { writeFileAtomically } from "../../adapters/workspace/write-file.ts";
import { defaultAppName, webhookPath } from "../../shared/app-needs.ts";
import { UserError } from "../../shared/errors.ts";
import { readEnvValue, setEnvValues } from "./env-file.ts";
import { appManifest, createdPage, refusedPage, startPage } from "./setup-pages.ts";

export interface SetupOptions {
  readonly webUrl: string;
  readonly apiUrl: string;
  /** The App's owner (default: the signed-in user). */
  readonly organization?: string;
  /** The bot's public URL. If it has no path, the default webhook path is added. */
  readonly webhookUrl: string;
  readonly name?: string;
  readonly envPath: string;
  /** On loopback (default: a free port). */
  readonly port?: number;
  readonly say: (line: string) => void;
  readonly signal: AbortSignal;
}

export interface FinishedSetup {
  readonly appId: number;
  readonly slug: string;
  readonly url: string;
}

/** Serves the setup page until the App is created. */
export async function runSetup(options: SetupOptions): Promise<FinishedSetup> {
  const webhookUrl = checkWebhookUrl(options.webhookUrl);
  const previousEnvText = await readEnvFile(options.envPath);
  const state = randomBytes(32).toString("base64url");
  const server = createServer();

  try {
    await once(server.listen(options.port ?? 0, "127.0.0.1"), "listening");
    // A listening TCP server always has a port.
    const { port } = server.address() as AddressInfo;
    const origin = `http://localhost:${port}`;
    const manifest = appManifest({
      name: options.name ?? defaultAppName,
      webhookUrl,
      redirectUrl: `${origin}/created`,
    });

    const form = { action: createUrl(options, state), manifest, target: options.organization ?? "your own account" };
    options.say(`Open ${origin}/ in a browser on this machine.`);
    options.say(`From another machine, first run: ssh -L ${port}:127.0.0.1:${port} <this machine>`);
    return await serve(server, { ...options, port, state, form, previousEnvText });
  } finally {
    server.closeAllConnections();
    server.close();
  }
}

interface Serving extends SetupOptions {
  readonly port: number;
  readonly state: string;
  readonly form: Parameters<typeof startPage>[0];
  readonly previousEnvText: string;
}

function serve(server: Server, serving: Serving): Promise<FinishedSetup> {
  const { signal } = serving;
  return new Promise((resolve, reject) => {
    const onAbort = () => reject(signal.reason);
    if (signal.aborted) onAbort();
    signal.addEventListener("abort", onAbort, { once: true });

    let hasReceivedCode = false;
    server.on("request", (request, response) => {
      const answer = answerRequest(request, serving, hasReceivedCode);
      if ("html" in answer) return send(response, answer);

      hasReceivedCode = true;
      finish(serving, answer.code).then(
        (app) => {
          response.once("close", () => resolve(app));
          send(response, { status: 200, html: createdPage(app) });
        },
        (error: unknown) => {
          response.once("close", () => reject(error));
          send(response, { status: 502, html: refusedPage("See the terminal where you started the setup.") });
        },
      );
    });
  });
}

interface Page {
  readonly status: number;
  readonly html: string;
}

/** Returns a page, or the code from GitHub's redirect. */
function answerRequest(
  request: IncomingMessage,
  serving: Serving,
  hasReceivedCode: boolean,
): Page | { readonly code: string } {
  const refused = (status: number, reason: string) => ({ status, html: refusedPage(reason) });
  const url = URL.parse(request.url ?? "/", "http://localhost");
  const { pathname = "", searchParams = new URLSearchParams() } = url ?? {};
  const isKnown = pathname === "/" || pathname === "/created";
  if (request.method !== "GET" || !isOurHost(request, serving.port) || !isKnown) {
    return refused(404, "There is nothing here.");
  }
  if (pathname === "/") return { status: 200, html: startPage(serving.form) };

  const code = searchParams.get("code") ?? "";
  if (!isSame(searchParams.get("state") ?? "", serving.state) || !/^[\w-]{1,200}$/.test(code)) {
    return refused(400, "This link doesn't belong to the current setup. Start again.");
  }
  return hasReceivedCode ? refused(409, "The App was already created.") : { code };
}

/**
 * Exchanges GitHub's code for the App's credentials, and saves them.
 *
 * Writes the file first, because GitHub returns the private key only once.
 */
async function finish(
  { apiUrl, previousEnvText, envPath, say, signal }: Serving,
  code: string,
): Promise<FinishedSetup> {
  const log = { warn: say };
  const created = await convertManifest({ apiUrl, log }, code, { signal });
  const { appId, slug, url, privateKey, webhookSecret = "" } = created;

  // The bot refuses a secret shorter than 32 bytes.
  const secret = Buffer.byteLength(webhookSecret) >= 32 ? webhookSecret : randomBytes(32).toString("hex");
  const values = {
    APP_ID: String(appId),
    PRIVATE_KEY: Buffer.from(privateKey).toString("base64"),
    WEBHOOK_SECRET: secret,
  };

  await writeFileAtomically(envPath, setEnvValues(previousEnvText, values), { replace: true, mode: 0o600 });
  if (secret !== webhookSecret) {
    const app = await connectApp({ appId, privateKey }, { apiUrl, repository: "", log, paced: false });
    await setWebhookSecret(app, secret, { signal });
  }

  say(`Wrote ${envPath}: APP_ID, PRIVATE_KEY and WEBHOOK_SECRET of ${slug}.`);
  say(`Next: install it at ${url}/installations/new, and set bot.appId to ${appId} in the settings.`);
  return { appId, slug, url };
}

function checkWebhookUrl(given: string): string {
  const url = URL.parse(given);
  if (url === null || url.protocol !== "https:" || url.username !== "") {
    throw new UserError("Cannot set up the App: --url isn't an HTTPS URL", {
      code: "input_invalid",
      hint: "Use the bot's public URL, such as https://talos-bot.example.com.",
    });
  }

  if (url.pathname === "/") url.pathname = webhookPath;
  return url.href;
}

async function readEnvFile(path: string): Promise<string> {
  const text = await readFile(path, "utf8").catch((error: unknown) => {
    if (error instanceof Error && "code" in error && error.code === "ENOENT") return "";
    throw error;
  });
  if (readEnvValue(text, "APP_ID") === undefined) return text;

  throw new UserError(`Cannot set up the App: ${path} already has an APP_ID`, {
    code: "input_invalid",
    hint: "Choose another file with --output, or remove APP_ID from this one.",
  });
}

function createUrl({ webUrl, organization }: SetupOptions, state: string): string {
  const owner = organization === undefined ? "" : `/organizations/${encodeURIComponent(organization)}`;
  return `${webUrl.replace(/\/+$/, "")}${owner}/settings/apps/new?state=${state}`;
}

/** Checks the `Host` header, to protect against DNS rebinding. */
function isOurHost({ headers }: IncomingMessage, port: number): boolean {
  return [`localhost:${port}`, `127.0.0.1:${port}`].includes(headers.host ?? "");
}

function isSame(given: string, wanted: string): boolean {
  const [left, right] = [Buffer.from(given), Buffer.from(wanted)];
  return left.length === right.length && timingSafeEqual(left, right);
}

function send(response: ServerResponse, { status, html }: Page): void {
  response.writeHead(status, {
    "content-type": "text/html; charset=utf-8",
    "cache-control": "no-store",
    "referrer-policy": "no-referrer",
    connection: "close",
    "content-security-policy": "default-src 'none'; style-src 'unsafe-inline'; base-uri 'none'; frame-ancestors 'none'",
  });
  response.end(html);
}
