/**
 * Registers a GitHub App with GitHub's manifest flow, and leads the browser on to install it.
 * Probot's own setup isn't used: it creates a public App, doesn't check `state`, and opens a channel on a third-party
 * server.
 */

import { randomBytes, timingSafeEqual } from "node:crypto";
import { once } from "node:events";
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { finished } from "node:stream";
import type { AppCredentials } from "../../adapters/github/app-credentials.ts";
import { type AppHome, connectApp, convertManifest, updateWebhook } from "../../adapters/github/connect-app.ts";
import { type AppKind, permissionsFor } from "../../shared/app-needs.ts";
import { untilAborted } from "../../shared/until-aborted.ts";
import { appManifest, refusedPage, startPage } from "./app-pages.ts";

export interface NewApp {
  readonly apiUrl: string;
  readonly home: AppHome;
  readonly kind: AppKind;
  readonly name: string;
  readonly webhookUrl: string | undefined;
}

export interface RegisteredApp extends AppCredentials {
  readonly slug: string;
  readonly url: string;
  /** The secret that signs webhook deliveries. Undefined for an App without a webhook. */
  readonly webhookSecret: string | undefined;
}

export interface RegisterOptions {
  /** Saves the credentials. Called as soon as the App exists, because GitHub returns the private key only once. */
  readonly save: (app: RegisteredApp) => Promise<void>;
  /** Prints a line for the user. The first line is `Open <url> in a browser.` */
  readonly say: (line: string) => void;
  readonly signal: AbortSignal;
}

/** Serves the setup page on loopback until the App is created. It doesn't wait for the installation. */
export async function registerApp(app: NewApp, options: RegisterOptions): Promise<RegisteredApp> {
  const { name, webhookUrl, home } = app;
  const kind = { ...app.kind, permissions: permissionsFor(app.kind.permissions, home) };
  const state = randomBytes(32).toString("base64url");
  const server = createServer();

  try {
    await once(server.listen(0, "127.0.0.1"), "listening");
    // A listening TCP server always has a port.
    const { port } = server.address() as AddressInfo;
    const origin = `http://localhost:${port}`;
    const manifest = appManifest({ kind, name, webhookUrl, redirectUrl: `${origin}/created` });

    const form = { kind, action: `${appsUrl(home)}/new?state=${state}`, manifest, target: home.owner };
    options.say(`Open ${origin}/ in a browser.`);
    options.say(`If the browser is on another machine, first run: ssh -L ${port}:127.0.0.1:${port} <host>`);
    return await untilAborted(() => serve(server, { ...app, ...options, port, state, form }), options.signal);
  } finally {
    server.closeAllConnections();
    server.close();
  }
}

/**
 * Returns the page that installs an App, with only this repository selected.
 *
 * https://docs.github.com/en/apps/creating-github-apps/about-creating-github-apps/migrating-oauth-apps-to-github-apps
 */
export function installUrl(appUrl: string, { ownerId, repositoryId }: AppHome): string {
  return `${appUrl}/installations/new/permissions?suggested_target_id=${ownerId}&repository_ids[]=${repositoryId}`;
}

interface Serving extends NewApp, RegisterOptions {
  readonly port: number;
  readonly state: string;
  readonly form: Parameters<typeof startPage>[0];
}

function serve(server: Server, serving: Serving): Promise<RegisteredApp> {
  return new Promise((resolve, reject) => {
    let hasReceivedCode = false;
    server.on("request", (request, response) => {
      const answer = answerRequest(request, serving, hasReceivedCode);
      if ("html" in answer) return send(response, answer);

      hasReceivedCode = true;
      // Settle only after the response is sent, because `registerApp` then closes all connections.
      exchangeCode(serving, answer.code).then(
        (app) => {
          response.setHeader("location", installUrl(app.url, serving.home));
          send(response, { status: 303, html: "" });
          finished(response, () => resolve(app));
        },
        (error: unknown) => {
          send(response, { status: 502, html: refusedPage("See the terminal where you started the setup.") });
          finished(response, () => reject(error));
        },
      );
    });
  });
}

interface Page {
  readonly status: number;
  readonly html: string;
}

/** Validates a request. Returns the page to send, or the code if the request is GitHub's redirect. */
function answerRequest(
  request: IncomingMessage,
  serving: Serving,
  hasReceivedCode: boolean,
): Page | { readonly code: string } {
  const refused = (status: number, reason: string) => ({ status, html: refusedPage(reason) });
  const url = URL.parse(request.url ?? "/", "http://localhost");
  const { pathname = "", searchParams = new URLSearchParams() } = url ?? {};
  const isKnownPath = pathname === "/" || pathname === "/created";
  if (request.method !== "GET" || !isOurHost(request, serving.port) || !isKnownPath) {
    return refused(404, "There is nothing here.");
  }
  if (pathname === "/") return { status: 200, html: startPage(serving.form) };

  const code = searchParams.get("code") ?? "";
  if (!equalsInConstantTime(searchParams.get("state") ?? "", serving.state) || !/^[\w-]{1,200}$/.test(code)) {
    return refused(400, "This link doesn't belong to the current setup. Start again.");
  }
  return hasReceivedCode ? refused(409, "The App was already created.") : { code };
}

/** Exchanges GitHub's code for the App's credentials, and saves them. */
async function exchangeCode({ apiUrl, webhookUrl, save, say, signal }: Serving, code: string): Promise<RegisteredApp> {
  const log = { warn: say };
  const { webhookSecret = "", ...created } = await convertManifest({ apiUrl, log }, code, { signal });

  // The bot refuses a secret shorter than 32 bytes.
  const secret = Buffer.byteLength(webhookSecret) >= 32 ? webhookSecret : randomBytes(32).toString("hex");
  const app = { ...created, webhookSecret: webhookUrl && secret };
  await save(app);

  if (webhookUrl !== undefined && secret !== webhookSecret) {
    await updateWebhook(await connectApp(app, { apiUrl, repository: "", log, paced: false }), { secret }, { signal });
  }
  return app;
}

/** Returns the settings page that lists the Apps of the repository's owner. */
export function appsUrl({ webUrl, owner, isOrganization }: AppHome): string {
  const account = isOrganization ? `/organizations/${encodeURIComponent(owner)}` : "";
  return `${webUrl}${account}/settings/apps`;
}

/** Checks the `Host` header, to protect against DNS rebinding. */
function isOurHost({ headers }: IncomingMessage, port: number): boolean {
  return [`localhost:${port}`, `127.0.0.1:${port}`].includes(headers.host ?? "");
}

function equalsInConstantTime(given: string, wanted: string): boolean {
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
