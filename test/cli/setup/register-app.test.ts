import { generateKeyPairSync } from "node:crypto";
import { createServer, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import { describe, expect, onTestFinished, test } from "vitest";
import { type RegisteredApp, registerApp } from "../../../src/cli/setup/register-app.ts";
import { botApp, permissionNeeds } from "../../../src/shared/app-needs.ts";
import { findSetupPage, readSetupForm } from "../../support/register-in-browser.ts";

const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
const pem = privateKey.export({ type: "pkcs1", format: "pem" }).toString();
const longSecret = "0123456789abcdef0123456789abcdef01234567";

/** A fake of GitHub's manifest endpoint. Its code works once. */
async function startApi(webhookSecret: string | null) {
  const codes = new Set(["code-1"]);
  const patched: unknown[] = [];
  const answer = async (request: IncomingMessage) => {
    const code = /^\/app-manifests\/([^/]+)\/conversions$/.exec(request.url ?? "")?.[1];
    if (request.method === "PATCH" && request.url === "/app/hook/config") {
      const chunks: Buffer[] = [];
      for await (const chunk of request) chunks.push(chunk);
      patched.push({ auth: request.headers.authorization, body: JSON.parse(Buffer.concat(chunks).toString()) });
      return { status: 200, body: {} };
    }
    if (code === undefined || !codes.delete(code)) return { status: 404, body: { message: "Not Found" } };
    const app = { id: 4711, slug: "talos-chatops", html_url: "https://github.com/apps/talos-chatops" };
    return { status: 201, body: { ...app, pem, webhook_secret: webhookSecret } };
  };
  const server = createServer((request, response) => {
    void answer(request).then(({ status, body }) => {
      response.writeHead(status, { "content-type": "application/json" }).end(JSON.stringify(body));
    });
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  onTestFinished(() => {
    server.closeAllConnections();
    server.close();
  });
  const { port } = server.address() as AddressInfo; // A listening TCP server always has a port.
  return { apiUrl: `http://127.0.0.1:${port}`, patched };
}

const webhookUrl = "https://bot.example.com/api/github/webhooks";
const home = {
  ...{ webUrl: "https://github.com", owner: "acme", ownerId: 7, isOrganization: false },
  ...{ repository: "acme/home-ops", repositoryId: 8 },
};

async function startSetup({ webhookSecret = longSecret as string | null, place = {}, hasWebhook = true } = {}) {
  const { apiUrl, patched } = await startApi(webhookSecret);
  const stop = new AbortController();
  const opened = Promise.withResolvers<string>();
  const saved: RegisteredApp[] = [];
  const done = registerApp(
    {
      apiUrl,
      home: { ...home, ...place },
      kind: botApp,
      name: "talos-chatops",
      webhookUrl: hasWebhook ? webhookUrl : undefined,
    },
    {
      save: async (app) => void saved.push(app),
      say: (line) => opened.resolve(findSetupPage(line) ?? ""),
      signal: stop.signal,
    },
  );
  done.catch((error: unknown) => opened.reject(error));
  onTestFinished(() => stop.abort());

  const origin = await opened.promise;
  const { action, manifest } = await readSetupForm(origin);
  const state = action.searchParams.get("state") ?? "";
  const comeBack = (query: Record<string, string>) =>
    fetch(`${origin}created?${new URLSearchParams(query)}`, { redirect: "manual" });
  return { done, stop, saved, origin, action: action.href, manifest, state, comeBack, patched };
}

describe("registerApp()", () => {
  test("sends the manifest to GitHub and redirects back to loopback", async () => {
    const { action, manifest, origin } = await startSetup();
    expect(action).toMatch(/^https:\/\/github\.com\/settings\/apps\/new\?state=[\w-]{43}$/);
    expect(manifest).toMatchObject({
      public: false,
      redirect_url: `${origin}created`,
      hook_attributes: { url: webhookUrl, active: true },
      default_events: ["issue_comment", "pull_request"],
    });
  });

  test.each([true, false])("requests the permission members only in an organization: %s", async (isOrganization) => {
    const { manifest } = await startSetup({ place: { isOrganization } });
    const all = Object.fromEntries(permissionNeeds.map(({ name, access }) => [name, access]));
    const { members: _, ...personal } = all;
    expect(manifest).toHaveProperty("default_permissions", isOrganization ? all : personal);
  });

  test("registers no webhook, events or secret without a URL", async () => {
    const { done, manifest, state, comeBack, patched } = await startSetup({ hasWebhook: false, webhookSecret: null });
    expect(manifest).not.toHaveProperty("hook_attributes");
    expect(manifest).not.toHaveProperty("default_events");

    await comeBack({ code: "code-1", state });
    expect([(await done).webhookSecret, patched]).toEqual([undefined, []]);
  });

  test("supports an organization on GitHub Enterprise Server", async () => {
    const { action } = await startSetup({ place: { isOrganization: true, webUrl: "https://ghes.example.com" } });
    expect(action).toMatch(/^https:\/\/ghes\.example\.com\/organizations\/acme\/settings\/apps\/new\?state=/);
  });

  test("saves the credentials, and leads the browser on to install the App on the repository", async () => {
    const { done, saved, state, comeBack } = await startSetup();
    const page = await comeBack({ code: "code-1", state });
    expect(page.headers.get("location")).toBe(
      "https://github.com/apps/talos-chatops/installations/new/permissions?suggested_target_id=7&repository_ids[]=8",
    );
    expect(await done).toMatchObject({
      appId: 4711,
      slug: "talos-chatops",
      privateKey: pem,
      webhookSecret: longSecret,
    });
    expect(saved).toEqual([await done]);
  });

  test.each([null, "short"])("generates a secret if GitHub returns %j", async (webhookSecret) => {
    const { done, state, comeBack, patched } = await startSetup({ webhookSecret });
    await comeBack({ code: "code-1", state });
    const { webhookSecret: secret } = await done;
    expect(secret).toMatch(/^[0-9a-f]{64}$/);
    expect(patched).toEqual([{ auth: expect.stringMatching(/^bearer ey/i), body: { secret } }]);
  });

  test("refuses a code with the wrong state and keeps waiting", async () => {
    const { done, saved, state, comeBack } = await startSetup();
    expect((await comeBack({ code: "code-1", state: "x".repeat(43) })).status).toBe(400);
    expect((await comeBack({ code: "code-1" })).status).toBe(400);
    expect(saved).toEqual([]);
    expect((await comeBack({ code: "code-1", state })).status).toBe(303);
    await done;
  });

  test("reports an expired code", async () => {
    const { done, state, comeBack } = await startSetup();
    const refused = expect(done).rejects.toMatchObject({
      code: "github_failed",
      message: expect.stringContaining("{code}/conversions returned 404"),
    });
    expect((await comeBack({ code: "code-2", state })).status).toBe(502);
    await refused;
  });

  test("refuses another Host header", async () => {
    const { origin } = await startSetup();
    const { port } = new URL(origin);
    const { request } = await import("node:http");
    const status = await new Promise((resolve) => {
      request({ host: "127.0.0.1", port, headers: { host: `evil.example:${port}` } }, ({ statusCode }) =>
        resolve(statusCode),
      ).end();
    });
    expect(status).toBe(404);
  });

  test.each(["//", "http://[", "*"])("survives a request for the invalid URL %s", async (path) => {
    const { done, origin, state, comeBack } = await startSetup();
    const { port } = new URL(origin);
    const { request } = await import("node:http");
    const status = await new Promise((resolve, reject) => {
      request({ host: "127.0.0.1", port, path }, ({ statusCode }) => resolve(statusCode))
        .on("error", reject)
        .end();
    });
    expect(status).toBe(404);
    expect((await comeBack({ code: "code-1", state })).status).toBe(303);
    await done;
  });

  test("stops when aborted", async () => {
    const { done, stop, origin } = await startSetup();
    stop.abort();
    await expect(done).rejects.toThrow();
    await expect(fetch(origin)).rejects.toThrow();
  });
});
