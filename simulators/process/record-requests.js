/**
 * Preload this and set `RECORDED_REQUESTS` to a file, to record each `fetch` that doesn't go to GitHub. A request that
 * would leave this machine then gets a 404. It is JavaScript because stripping types slows every start.
 */
import { appendFileSync } from "node:fs";

const send = fetch;

// In a reused process, each script has its own value.
globalThis.fetch = (url, init) => (process.env.RECORDED_REQUESTS ? record(url, init) : send(url, init));

async function record(url, init) {
  const { GITHUB_API_URL, RECORDED_REQUESTS } = process.env;
  if (!String(url).startsWith(GITHUB_API_URL)) appendFileSync(RECORDED_REQUESTS, `${url} ${init?.body}\n`);
  return new URL(url).hostname === "127.0.0.1" ? send(url, init) : new Response("", { status: 404 });
}
