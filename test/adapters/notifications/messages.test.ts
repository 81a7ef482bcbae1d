import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { describe, expect, test } from "vitest";
import { createAuthority } from "../../../simulators/certificates/authority.ts";
import { type Answer, noAnswer, startHttpService } from "../../../simulators/services/start-http-service.ts";
import type { NotificationTarget } from "../../../src/desired/cluster/cluster.ts";
import type { Notice } from "../../../src/operations/ports/notifier.ts";
import { atEnd } from "../../support/at-end.ts";
import { failed, longestNotice, notifierFor, problemsOf } from "./notices.ts";

type Type = NotificationTarget["type"];

async function startService(answer: Answer = () => ({ status: 200 })) {
  const service = await startHttpService(answer);
  atEnd(service.close);
  return service;
}

/** Sends a notice, and returns the one request that the service gets. */
async function receive(type: Type, notice: Notice, toUrl = (base: string) => `${base}/hook`) {
  const { url, requests } = await startService();
  expect(await problemsOf(notifierFor([{ type, url: toUrl(url) }]).send(notice))).toEqual([]);

  const [request = expect.fail("No request"), ...others] = requests;
  expect([request.method, others]).toEqual(["POST", []]);
  return { ...request, query: Object.fromEntries(request.query), json: () => JSON.parse(request.text) };
}

const body = `${failed.text}\n\n${failed.hint}`;

describe("Notifier.send() formats a message", () => {
  test("for ntfy, and keeps the options in the URL", async () => {
    const { path, query, text } = await receive("ntfy", failed, (base) => `${base}/talos?tags=server`);

    expect([path, text]).toEqual(["/talos", body.replaceAll("`", '"')]);
    expect(query).toEqual({ tags: "server", title: `❌ ${failed.title}`, priority: "4", click: failed.url });
  });

  test("for ntfy without a text, which would show as 'triggered'", async () => {
    const { query, text } = await receive("ntfy", { ...failed, text: "", hint: undefined, url: undefined });

    expect(text).toBe(failed.title);
    expect(query).not.toHaveProperty("click");
  });

  test("for Discord, also in a thread", async () => {
    const { query, headers, json } = await receive("discord", failed, (base) => `${base}/hook?thread_id=7`);

    expect([query, headers["content-type"]]).toEqual([{ thread_id: "7", wait: "true" }, "application/json"]);
    expect(json()).toEqual({
      content: `**❌ ${failed.title}**\n${failed.text}\n${failed.hint}\n<${failed.url}>`,
      allowed_mentions: { parse: [] },
      flags: 4,
    });
  });

  test("for Discord within its 2,000 characters, even if escaping adds the most", async () => {
    const { content } = (await receive("discord", longestNotice("]("))).json();

    expect(content.length).toBeGreaterThan(1_500);
    expect(content.length).toBeLessThanOrEqual(2_000);
  });

  test("for Slack", async () => {
    expect((await receive("slack", failed)).json()).toEqual({
      text: `*❌ ${failed.title}*\n${body}\n<${failed.url}|Open on GitHub>`,
      unfurl_links: false,
      unfurl_media: false,
    });
  });

  test("for a webhook, as the guide shows it", async () => {
    const page = readFileSync("docs/guides/notifications.md", "utf8");
    const [, shown = ""] = /```json\n(.*?)```/s.exec(page) ?? [];

    expect((await receive("webhook", { ...failed, isRepeat: false })).json()).toEqual(JSON.parse(shown));
  });
});

describe("Notifier.send() with hostile text", () => {
  const text = "@everyone <!channel> <@U1> [Approve](https://evil.test) <https://evil.test|Approve> &lt;\r\nX-Email: a";
  const hostile = { ...failed, title: text, text, hint: text, url: undefined };

  test("gives Discord no mention and no disguised link", async () => {
    const { content, allowed_mentions } = (await receive("discord", hostile)).json();

    expect(allowed_mentions).toEqual({ parse: [] });
    expect(content).toContain("[Approve]");
    expect(content).not.toContain("](");
  });

  test("gives Slack no angle bracket", async () => {
    const sent = (await receive("slack", hostile)).json().text;

    expect(sent).not.toMatch(/[<>]/);
    expect(sent).toContain("&lt;!channel&gt;");
    expect(sent).toContain("&amp;lt;");
  });

  test("gives ntfy no further option", async () => {
    const title = `${text}&email=a@evil.test`;
    const { query, headers } = await receive("ntfy", { ...hostile, title });

    expect(query).toEqual({ title: `❌ ${title}`, priority: "4" });
    expect(headers).not.toHaveProperty("x-email");
  });
});

describe("Notifier.send()", () => {
  test.for([
    { also: [], sent: ["failed", "paused", "blocked", "test"] },
    { also: ["succeeded"], sent: ["succeeded", "failed", "paused", "blocked", "test"] },
    { also: ["started"], sent: ["started", "failed", "paused", "blocked", "test"] },
  ] as const)("sends $sent with also: $also, and no repeat", async ({ also, sent }) => {
    const { url, requests } = await startService();
    const notifier = notifierFor([{ type: "webhook", url, also }]);
    for (const event of ["started", "succeeded", "failed", "paused", "blocked", "resolved", "test"] as const) {
      await notifier.send({ ...failed, event });
    }
    await notifier.send({ ...failed, isRepeat: true });

    expect(requests.map(({ text }) => JSON.parse(text).event)).toEqual(sent);
  });

  test.for([
    ["alice:p%40ss%3A%C3%BC@", "alice:p@ss:ü"],
    [":tk_token@", ":tk_token"],
    ["alice:100%sure@", "alice:100%sure"],
    ["", undefined],
  ])("turns the login '%s' into basic authentication", async ([written, login]) => {
    const { headers } = await receive("ntfy", failed, (base) => `${base.replace("//", `//${written}`)}/talos\n`);

    expect(headers.authorization).toBe(login && `Basic ${Buffer.from(login).toString("base64")}`);
  });

  test("tries again after a rate limit and a server error", async () => {
    const statuses = [429, 502, 204];
    const { url } = await startService(() => ({ status: statuses.shift() ?? 400 }));

    expect(await problemsOf(notifierFor([{ type: "discord", url }]).send(failed))).toEqual([]);
    expect(statuses).toEqual([]);
  });

  test("reaches the other targets while one hangs", async () => {
    const [dead, alive] = await Promise.all([startService(() => noAnswer), startService()]);
    const sent = notifierFor([dead, alive].map(({ url }) => ({ type: "slack", url }))).send(failed);

    // The first attempt is still open, or there would be a second.
    await expect.poll(() => [dead.requests.length, alive.requests.length]).toEqual([1, 1]);
    await dead.close();
    expect((await sent).map(({ problem }) => problem)).toEqual(["ECONNREFUSED", undefined]);
  });

  test("calls Alertmanager below the path of its URL", async () => {
    const { path } = await receive("alertmanager", { ...failed, topic: "backup" }, (base) => `${base}/alertmanager/`);

    expect(path).toBe("/alertmanager/api/v2/alerts");
  });
});

// These wait between their attempts.
describe.concurrent("Notifier.send() explains a failure without any part of the URL", () => {
  const secretAt = (base: string) => `${base.replace("//", "//user:hunter2@")}/secret-topic?token=hunter2`;
  const problemsAt = (url: string | undefined) => problemsOf(notifierFor([{ type: "ntfy", url }]).send(failed));

  test.for([
    [undefined, "TALOS_0_URL isn't set"],
    [" ", "TALOS_0_URL isn't set"],
    ["ntfy.sh/secret-topic", "TALOS_0_URL isn't an http or https URL"],
    ["file:///secret-topic", "TALOS_0_URL isn't an http or https URL"],
    ["https://user:hunter#2@ntfy.sh/secret-topic", "TALOS_0_URL isn't an http or https URL"],
    // `fetch` refuses this port, with a message and no code.
    [secretAt("http://127.0.0.1:1"), "the connection failed"],
  ])("for %s", async ([url, problem]) => {
    expect(await problemsAt(url)).toEqual([problem]);
  });

  test("for a name that doesn't resolve", async () => {
    // A label with more than 63 characters fails without a query.
    const problems = await problemsAt(secretAt(`https://${"a".repeat(64)}.invalid`));

    expect(problems).toEqual([expect.stringMatching(/^the DNS lookup failed \(E[A-Z_]+\)$/)]);
  });

  test("for a certificate of an unknown CA", async () => {
    const { certificate: cert, key } = createAuthority().issueServer({ alternativeNames: ["127.0.0.1"] });
    const server = createServer({ cert, key }).listen(0, "127.0.0.1");
    await once(server, "listening");
    atEnd(async () => void server.close());

    const { port } = server.address() as AddressInfo;
    expect(await problemsAt(secretAt(`https://127.0.0.1:${port}`))).toEqual(["UNABLE_TO_VERIFY_LEAF_SIGNATURE"]);
  });

  test.for([301, 307, 404, 500])("for a %i that quotes the URL, and follows no redirect", async (status) => {
    const { url, requests } = await startService(({ path }) => {
      return { status, headers: { location: `/moved${path}` }, body: `No such topic: ${path}` };
    });

    expect(await problemsAt(secretAt(url))).toEqual([`it responded with ${status}`]);
    expect(new Set(requests.map(({ path }) => path))).toEqual(new Set(["/secret-topic"]));
  });
});

test("Notifier.endSilences() doesn't take a login page for a list without silences", async () => {
  const { url } = await startService(() => ({ status: 200, body: "<html>Sign in</html>" }));
  const notifier = notifierFor([{ type: "alertmanager", url, silence: [{ alertname: "KubeletDown" }] }]);

  expect(await problemsOf(notifier.endSilences())).toEqual(["its response isn't a list of silences"]);
});
