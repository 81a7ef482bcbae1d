/** Lists and reads an App's webhook deliveries. Needs the App's own token. */

import type { GitHubCallOptions, GitHubClient } from "./connect-github.ts";
import { awaitApi } from "./github-error.ts";

export interface DeliveryAttempt {
  readonly id: string;
  /** The same for all attempts of one delivery. */
  readonly guid: string;
  /** Unix milliseconds. */
  readonly at: number;
  /** The webhook's HTTP status, or 0 if it didn't respond. */
  readonly status: number;
  readonly event: string;
  readonly action: string | undefined;
}

export type AppClient = Pick<GitHubClient, "request">;

/** Lists one page, newest first. The returned cursor leads to older attempts. */
export async function listDeliveries(app: AppClient, cursor: string | undefined, { signal }: GitHubCallOptions) {
  // The ids can be too large for a JavaScript number, so the body is parsed here.
  const request = { signal, parseSuccessResponseBody: false };
  const call = app
    .request("GET /app/hook/deliveries", { per_page: 100, cursor, request })
    .then(async ({ data, headers }) => ({
      attempts: parseAttempts(await readText(data)),
      cursor: nextCursor(headers.link),
    }));
  return awaitApi(call, "list the App's webhook deliveries");
}

/** Reads the payload of an attempt, also of one that failed. `bytes` is roughly its size. */
export async function readPayload(app: AppClient, attemptId: string, { signal }: GitHubCallOptions) {
  const route = `GET /app/hook/deliveries/${encodeURIComponent(attemptId)}`;
  const call = app.request(route, { request: { signal, parseSuccessResponseBody: false } });
  const text = await awaitApi(
    call.then(({ data }) => readText(data)),
    "read a webhook delivery",
  );

  const payload: unknown = JSON.parse(text).request?.payload;
  if (typeof payload !== "object" || payload === null) throw new Error("GitHub returned a delivery without a payload");
  return { payload, bytes: Buffer.byteLength(text) };
}

/** Reads where GitHub sends the App's deliveries. */
export async function readWebhookUrl(app: AppClient, { signal }: GitHubCallOptions): Promise<string | undefined> {
  const call = app.request("GET /app/hook/config", { request: { signal } });
  return (await awaitApi(call, "read the App's webhook")).data.url;
}

/** Reads the unparsed body, which is a stream despite Octokit's types. */
async function readText(body: unknown): Promise<string> {
  return body instanceof ReadableStream ? await new Response(body).text() : String(body);
}

function parseAttempts(text: string): readonly DeliveryAttempt[] {
  const exactIds = (key: string, value: unknown, context?: { readonly source?: string }) =>
    key === "id" && typeof value === "number" ? (context?.source ?? String(value)) : value;
  const list: unknown = JSON.parse(text, exactIds);

  return (Array.isArray(list) ? list : []).flatMap((entry: Record<string, unknown> | null) => {
    const { id, guid, delivered_at, status_code, event, action } = entry ?? {};
    const at = Date.parse(String(delivered_at));
    if (typeof id !== "string" || typeof guid !== "string" || typeof event !== "string" || Number.isNaN(at)) return [];

    const status = typeof status_code === "number" ? status_code : 0;
    return [{ id, guid, at, status, event, action: typeof action === "string" ? action : undefined }];
  });
}

function nextCursor(link: string | undefined): string | undefined {
  const url = /<([^>]+)>;\s*rel="next"/.exec(link ?? "")?.[1];
  if (url === undefined || !URL.canParse(url)) return undefined;
  return new URL(url).searchParams.get("cursor") ?? undefined;
}
