import { describe, expect, onTestFinished, test } from "vitest";
import { type AkeylessOptions, startAkeyless } from "../../../simulators/services/start-akeyless.ts";
import { noAnswer } from "../../../simulators/services/start-http-service.ts";
import { type AkeylessLogin, createAkeylessStore } from "../../../src/adapters/secret-stores/akeyless.ts";
import type { SecretLookup } from "../../../src/desired/secrets/secret-store.ts";

const { signal } = new AbortController();
const login: AkeylessLogin = { kind: "api_key", accessId: "p-1", accessKey: "the-key" };
const account = { accessId: "p-1", accessKey: "the-key", jwt: "the-jwt" };
const items = {
  "/talos": JSON.stringify({ TOKEN: "t0k3n", NUMBER: 5, FLAG: true, NONE: null, MAP: { a: 1 }, HALF: 1.5 }),
  "/plain": "p\nq\n",
  "/talos/BOTH": "whole",
  "/a/b/c": "deep",
};

async function start(options: Partial<AkeylessOptions> = {}, timeoutMs = 60_000) {
  const service = await startAkeyless({ items, ...account, ...options });
  onTestFinished(() => service.close());
  const read = (paths: readonly string[], how: AkeylessLogin = login): Promise<readonly SecretLookup[]> => {
    const store = createAkeylessStore({
      gateway: `${service.url}/`,
      login: () => how,
      timeoutMs,
      retryDelayMs: 1,
    });
    return store.read(
      paths.map((path) => ({ scheme: "ak", path, text: `ak://${path}` })),
      { signal },
    );
  };
  return { service, read };
}

const found = (value: string): SecretLookup => ({ kind: "found", value });

describe("createAkeylessStore()", () => {
  test("tries the whole path first, then a key of its parent", async () => {
    const { read } = await start();
    expect(await read(["plain", "talos/TOKEN", "a/b/c", "talos/NUMBER", "talos/FLAG", "talos/BOTH"])).toEqual(
      ["p\nq\n", "t0k3n", "deep", "5", "true", "whole"].map(found),
    );
  });

  test("returns a whole JSON secret by its name", async () => {
    const { read } = await start();
    expect(await read(["talos"])).toEqual([found(items["/talos"])]);
  });

  test.for([
    { path: "nothing", reason: "no such secret" },
    { path: "gone/KEY", reason: "gone" },
    { path: "talos/OTHER", reason: "no key OTHER" },
    { path: "talos/NONE", reason: "null" },
    { path: "talos/MAP", reason: "isn't a scalar" },
    { path: "talos/HALF", reason: "isn't a safe integer" },
    { path: "talos/toString", reason: "no key toString" },
    { path: "plain/KEY", reason: "isn't a JSON object" },
    { path: "plain/", reason: "no such secret" },
  ])("reports $path as missing: $reason", async ({ path, reason }) => {
    const { read } = await start();
    const [lookup] = await read([path]);
    expect(lookup).toEqual({ kind: "missing", reason: expect.stringContaining(reason) });
    expect(JSON.stringify(lookup)).not.toContain("t0k3n");
  });

  test("works with a role that may read only one JSON secret", async () => {
    const { read } = await start({ allowed: ["/talos"] });
    expect(await read(["talos/TOKEN", "secret"])).toEqual([
      found("t0k3n"),
      { kind: "missing", reason: "access is denied" },
    ]);
  });

  test("doesn't take an unknown error for a missing secret", async () => {
    const { read } = await start({ fault: ({ path }) => (path === "/auth" ? undefined : { status: 400 }) });
    expect(await read(["plain"])).toEqual([{ kind: "missing", reason: "Akeyless responded with 400" }]);
  });

  test("batches names, and reads each parent once", async () => {
    const names = Array.from({ length: 60 }, (_, index) => [`/n${index}`, `v${index}`]);
    const { service, read } = await start({ items: Object.fromEntries(names) });
    expect(await read(names.map(([name = ""]) => name.slice(1)))).toEqual(names.map(([, value = ""]) => found(value)));
    expect(service.requests.map(({ path }) => path)).toEqual(["/auth", "/get-secret-value", "/get-secret-value"]);
  });

  test("logs in with the job's OIDC token", async () => {
    const { service, read } = await start();
    expect(await read(["plain"], { kind: "jwt", accessId: "p-1", getToken: async () => "the-jwt" })).toHaveLength(1);
    expect(JSON.parse(service.requests[0]?.text ?? "")).toEqual({
      "access-id": "p-1",
      "access-type": "jwt",
      jwt: "the-jwt",
    });
  });

  test("reports that the credential is refused, without showing it", async () => {
    const { read } = await start();
    const error: unknown = await read(["plain"], { ...login, accessKey: "wrong-key" }).catch(
      (thrown: unknown) => thrown,
    );
    expect(error).toMatchObject({
      code: "secret_store_failed",
      hint: expect.stringMatching(/AKEYLESS_ACCESS_KEY.*each environment/),
    });
    expect(String(error)).not.toContain("wrong-key");
  });

  test("tries again when the service is overloaded or broken", async () => {
    const { service, read } = await start({
      fault: (_request, count) => [undefined, { status: 503 }, { status: 429, headers: { "retry-after": "0" } }][count],
    });
    expect(await read(["plain"])).toEqual([found("p\nq\n")]);
    expect(service.requests).toHaveLength(4);
  });

  test.for([
    { name: "keeps failing", answer: { status: 500, body: { error: "t0k3n" } }, code: "secret_store_unreachable" },
    { name: "isn't Akeyless", answer: { status: 200, body: "<html>t0k3n</html>" }, code: "secret_store_failed" },
    {
      name: "redirects",
      answer: { status: 302, headers: { location: "https://example.com/" } },
      code: "secret_store_unreachable",
    },
    {
      name: "sends an oversized response",
      answer: { status: 200, body: "t0k3n".repeat(1024 * 1024) },
      code: "secret_store_unreachable",
    },
    { name: "hangs", answer: noAnswer, code: "secret_store_unreachable" },
  ] as const)("fails on a service that $name, without quoting it", async ({ answer, code }) => {
    const { read } = await start({ fault: () => answer }, answer === noAnswer ? 500 : undefined);
    const error: unknown = await read(["plain"]).catch((thrown: unknown) => thrown);
    expect(error).toMatchObject({ code });
    expect(String(error)).not.toContain("t0k3n");
  });

  test("fails on a closed port", async () => {
    const { service, read } = await start();
    await service.close();
    await expect(read(["plain"])).rejects.toMatchObject({
      code: "secret_store_unreachable",
      message: expect.stringContaining("ECONNREFUSED"),
    });
  });

  test("throws the signal's reason when cancelled", async () => {
    const controller = new AbortController();
    const reason = new Error("cancelled");
    const { service } = await start({
      fault: () => {
        controller.abort(reason);
        return noAnswer;
      },
    });
    const store = createAkeylessStore({ gateway: service.url, login: () => login });
    const reading = store.read([{ scheme: "ak", path: "plain", text: "ak://plain" }], { signal: controller.signal });
    await expect(reading).rejects.toBe(reason);
  });
});
