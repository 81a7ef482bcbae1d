/** Serves the page on a loopback port and forwards the user's actions. */
import { createHash, randomBytes } from "node:crypto";
import { readFile } from "node:fs/promises";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import { join } from "node:path";
import * as z from "zod/mini";
import type { PageModel } from "./page-model.ts";
import { renderDashboard, renderParts, renderShell } from "./render-page.ts";

const text = z.string().check(z.minLength(1), z.maxLength(65_536));

const commentForm = z.object({ author: text, body: text });
const editForm = z.object({ comment: z.int(), body: text });
const removeForm = z.object({ comment: z.int() });
const labelForm = z.object({ author: text, label: text });
const authorForm = z.object({ author: text });
const restartForm = z.object({ scenario: text });
const reviewForm = z.object({
  run: z.int(),
  environment: text,
  person: text,
  state: z.enum(["approved", "rejected"]),
});

/** What the user can do on the page. If an action throws, the page shows the message. */
export interface PageActions {
  comment(form: z.output<typeof commentForm>): void;
  edit(form: z.output<typeof editForm>): void;
  remove(form: z.output<typeof removeForm>): void;
  label(form: z.output<typeof labelForm>): void;
  review(form: z.output<typeof reviewForm>): void;
  merge(form: z.output<typeof authorForm>): void;
  /** Executes the guide's suggestion. */
  next(form: z.output<typeof authorForm>): void;
  restart(form: z.output<typeof restartForm>): Promise<void>;
}

export interface PageParts {
  describe(): PageModel;
  /** The output of a run's jobs, or undefined if the run doesn't exist. */
  readLog(run: number): string | undefined;
  actions(): PageActions;
}

export interface Page {
  readonly url: string;
  close(): Promise<void>;
}

/** @param port 0 picks a free port */
export async function startPage(parts: PageParts, port: number): Promise<Page> {
  const assets = { style: await readAsset("page.css"), script: await readAsset("page.js") };
  const server = createServer((request, response) => {
    answer(request, response, parts, assets).catch((error: unknown) => {
      send(response, 400, "text/plain", error instanceof Error ? error.message : "The action failed");
    });
  });
  await new Promise<void>((resolve, reject) => {
    server.once("error", reject);
    server.listen(port, "127.0.0.1", resolve);
  });
  const address = server.address();
  const used = typeof address === "object" && address !== null ? address.port : port;
  return {
    url: `http://127.0.0.1:${used}`,
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
}

function readAsset(name: string): Promise<string> {
  return readFile(join(import.meta.dirname, name), "utf8");
}

interface Assets {
  readonly style: string;
  readonly script: string;
}

async function answer(request: IncomingMessage, response: ServerResponse, parts: PageParts, assets: Assets) {
  const path = new URL(request.url ?? "/", "http://page.test").pathname;
  refuseOtherNames(request);
  if (request.method === "POST") {
    refuseOtherSites(request);
    await act(path, await readForm(request), parts.actions());
    send(response, 204, "text/plain", "");
    return;
  }
  const run = /^\/runs\/(\d+)$/.exec(path)?.[1];
  if (run !== undefined) sendLog(response, parts.readLog(Number(run)));
  else if (path === "/") sendPage(response, renderShell, parts.describe(), assets);
  else if (path === "/dashboard") sendPage(response, renderDashboard, parts.describe(), assets);
  else if (path === "/parts") sendParts(request, response, parts.describe());
  else send(response, 404, "text/plain", "Page not found");
}

/** Prevents DNS rebinding: another site could point its name at this address. */
function refuseOtherNames({ headers }: IncomingMessage): void {
  const isOurs = /^(127\.0\.0\.1|localhost)(:\d+)?$/.test(headers.host ?? "");
  if (!isOurs) throw new Error("Open this page at 127.0.0.1");
}

/** Prevents cross-site requests: any page in the browser can post to this address. */
function refuseOtherSites({ headers }: IncomingMessage): void {
  if (headers.origin !== `http://${headers.host}`) throw new Error("Cross-site requests aren't allowed");
}

async function act(path: string, form: unknown, actions: PageActions): Promise<void> {
  if (path === "/comments") actions.comment(z.parse(commentForm, form));
  else if (path === "/comments/edit") actions.edit(z.parse(editForm, form));
  else if (path === "/comments/delete") actions.remove(z.parse(removeForm, form));
  else if (path === "/labels") actions.label(z.parse(labelForm, form));
  else if (path === "/reviews") actions.review(z.parse(reviewForm, form));
  else if (path === "/merge") actions.merge(z.parse(authorForm, form));
  else if (path === "/next") actions.next(z.parse(authorForm, form));
  else if (path === "/restart") await actions.restart(z.parse(restartForm, form));
  else throw new Error("Unknown action");
}

const maxFormBytes = 512 * 1024;

async function readForm(request: IncomingMessage): Promise<unknown> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of request) {
    size += chunk.length;
    if (size > maxFormBytes) throw new Error("The request is too large");
    chunks.push(chunk);
  }
  return JSON.parse(Buffer.concat(chunks).toString("utf8"));
}

/** The content security policy keeps scripts in comments from running. */
function sendPage(response: ServerResponse, render: typeof renderShell, model: PageModel, assets: Assets): void {
  const nonce = randomBytes(16).toString("base64");
  const policy = `default-src 'none'; connect-src 'self'; img-src data:; style-src 'nonce-${nonce}'; script-src 'nonce-${nonce}'; form-action 'none'; base-uri 'none'; frame-ancestors 'none'`;
  response.setHeader("content-security-policy", policy);
  send(response, 200, "text/html", render(model, { ...assets, nonce }));
}

function sendParts(request: IncomingMessage, response: ServerResponse, model: PageModel): void {
  const tag = `"${createHash("sha256").update(JSON.stringify(model)).digest("base64url")}"`;
  if (request.headers["if-none-match"] === tag) {
    response.writeHead(304).end();
    return;
  }
  response.setHeader("etag", tag);
  send(response, 200, "application/json", JSON.stringify(renderParts(model)));
}

function sendLog(response: ServerResponse, log: string | undefined): void {
  if (log === undefined) send(response, 404, "text/plain", "Workflow run not found");
  else send(response, 200, "text/plain", log);
}

function send(response: ServerResponse, status: number, type: string, body: string): void {
  response.writeHead(status, { "content-type": `${type}; charset=utf-8`, "cache-control": "no-store" });
  response.end(status === 204 ? undefined : body);
}
