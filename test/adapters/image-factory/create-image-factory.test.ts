import { createHash } from "node:crypto";
import { describe, expect, onTestFinished, test } from "vitest";
import { noAnswer, type ServiceAnswer } from "../../../simulators/services/start-http-service.ts";
import { type ImageFactoryOptions, startImageFactory } from "../../../simulators/services/start-image-factory.ts";
import { createImageFactory } from "../../../src/adapters/image-factory/create-image-factory.ts";
import { UserError } from "../../../src/shared/errors.ts";

const { signal } = new AbortController();
const text = "customization: {}\n";
const id = createHash("sha256").update(text).digest("hex");

async function start(options: Partial<ImageFactoryOptions> = {}, timeoutMs = 60_000) {
  const service = await startImageFactory({ versions: ["v1.13.8"], ...options });
  onTestFinished(() => service.close());
  const factory = createImageFactory({ url: `${service.url}/`, timeoutMs, retryDelayMs: 1 });
  const image = (name: string) => `${new URL(service.url).host}/${name}`;
  return { service, factory, image };
}

describe("createImageFactory()", () => {
  test("submits a schematic and then finds its images", async () => {
    const { factory, image } = await start();
    const reference = image(`metal-installer/${id}:v1.13.8`);
    expect(await factory.hasImage(reference, { signal })).toBe(false);
    expect(await factory.submit(text, { signal })).toBe(id);
    expect(await factory.hasImage(reference, { signal })).toBe(true);
    expect(await factory.hasImage(image(`metal-installer/${id}:v9.9.9`), { signal })).toBe(false);
  });

  test.each([false, true])("a refused connection is an outage only after a submission: %s", async (isOutage) => {
    const { service, factory, image } = await start();
    if (isOutage) await factory.submit(text, { signal });
    await service.close();
    await expect(factory.hasImage(image(`installer/${id}:v1.13.8`), { signal })).rejects.toMatchObject({ isOutage });
  });

  test("reads a schematic that was submitted", async () => {
    const { factory } = await start();
    await factory.submit(text, { signal });
    expect(await factory.readSchematic(id, { signal })).toBe(text);
  });

  test.each<[string, ServiceAnswer | typeof noAnswer | undefined]>([
    ["an unknown id", undefined],
    ["another schematic", { status: 200, body: "customization:\n    extraKernelArgs: [a]\n" }],
    ["a redirect", { status: 302, headers: { location: "https://example.test/" } }],
    ["silence", noAnswer],
  ])("readSchematic() fails for %s", async (_, answer) => {
    const { factory } = await start({ fault: () => answer }, answer === noAnswer ? 300 : undefined);
    await expect(factory.readSchematic(id, { signal })).rejects.toMatchObject({ code: "factory_failed" });
  });

  test.each([
    { manifests: ["arm64", "unknown"].map((architecture) => ({ platform: { architecture } })) },
    { config: { digest: "sha256:ab" } },
  ])("reads the architectures of %j", async (manifest) => {
    const { factory, image } = await start({
      fault: ({ path }) => ({
        status: 200,
        body: path.endsWith("/blobs/sha256:ab") ? { architecture: "arm64" } : manifest,
      }),
    });
    expect(await factory.architecturesOf(image("own/talos:v1.13.8"), { signal })).toEqual(["arm64"]);
  });

  test("prefers the digest to the tag", async () => {
    const { service, factory, image } = await start();
    const digest = `sha256:${"0".repeat(64)}`;
    expect(await factory.hasImage(image(`installer/${id}:v1.13.8@${digest}`), { signal })).toBe(false);
    expect(service.requests[0]).toMatchObject({ method: "HEAD", path: `/v2/installer/${id}/manifests/${digest}` });
  });

  test("gets an anonymous token if the registry requires one", async () => {
    const { service, factory, image } = await start({ wantsToken: true, schematics: [id] });
    expect(await factory.hasImage(image(`metal-installer/${id}:v1.13.8`), { signal })).toBe(true);
    expect(service.requests.map(({ method, path }) => `${method} ${path}`)).toEqual([
      `HEAD /v2/metal-installer/${id}/manifests/v1.13.8`,
      "GET /token",
      `HEAD /v2/metal-installer/${id}/manifests/v1.13.8`,
    ]);
    expect(service.requests[1]?.query.get("scope")).toBe(`repository:metal-installer/${id}:pull`);
  });

  test.for([
    ["docker.io/alice/installer:v1", "alice/installer"],
    ["index.docker.io/alice/installer:v1", "alice/installer"],
    ["alice/installer:v1", "alice/installer"],
    ["docker.io/installer:v1", "library/installer"],
  ] as const)("asks Docker Hub's API for %s", async ([reference, name]) => {
    const manifest = `https://registry-1.docker.io/v2/${name}/manifests/v1`;
    const fetch = async (url: unknown) => new Response(null, { status: String(url) === manifest ? 200 : 404 });
    expect(await createImageFactory({ url: "https://factory.test", fetch }).hasImage(reference, { signal })).toBe(true);
  });

  test("doesn't take a web page for a manifest", async () => {
    const { factory, image } = await start({
      fault: () => ({ status: 200, headers: { "content-type": "text/html" } }),
    });
    await expect(factory.hasImage(image("own/talos:v1"), { signal })).rejects.toMatchObject({ code: "factory_failed" });
  });

  test("treats a version that cannot be built as missing", async () => {
    const { factory, image } = await start({ fault: () => ({ status: 400 }) });
    expect(await factory.hasImage(image(`installer/${id}:v1.13.8`), { signal })).toBe(false);
  });

  test("tries again while the factory is busy", async () => {
    const { factory } = await start({ fault: (_request, count) => (count < 3 ? { status: 503 } : undefined) });
    expect(await factory.submit(text, { signal })).toBe(id);
  });

  test.for([
    { name: "refuses", answer: { status: 400, body: "s3cret" } },
    { name: "fails", answer: { status: 500, body: "s3cret" } },
    { name: "is another service", answer: { status: 200, body: "<html>s3cret" } },
    { name: "returns a null id", answer: { status: 201, body: { id: null } } },
    { name: "returns a short id", answer: { status: 201, body: { id: "abc" } } },
    { name: "redirects", answer: { status: 302, headers: { location: "https://example.com/" } } },
    { name: "hangs", answer: noAnswer },
  ] as const)("submit() reports that a factory $name, without quoting it", async ({ answer }) => {
    const { factory } = await start({ fault: () => answer }, answer === noAnswer ? 300 : undefined);
    const error: unknown = await factory.submit(text, { signal }).catch((thrown: unknown) => thrown);
    expect(error).toMatchObject({ code: "factory_failed" });
    expect(String(error)).not.toContain("s3cret");
  });

  test.for<{ name: string; answer: ServiceAnswer | typeof noAnswer }>([
    { name: "fails", answer: { status: 500 } },
    { name: "wants a login", answer: { status: 401, headers: { "www-authenticate": 'Basic realm="x"' } } },
    { name: "forbids", answer: { status: 403 } },
    {
      name: "redirects to a private address",
      answer: { status: 307, headers: { location: "http://169.254.169.254/" } },
    },
    {
      name: "sends for a token to a private address",
      answer: { status: 401, headers: { "www-authenticate": 'Bearer realm="http://127.0.0.1:1/token"' } },
    },
    { name: "redirects without end", answer: { status: 307, headers: { location: "/again" } } },
    { name: "hangs", answer: noAnswer },
  ])("hasImage() reports that a registry $name", async ({ answer }) => {
    const { factory, image } = await start({ fault: () => answer }, answer === noAnswer ? 300 : undefined);
    const asking = factory.hasImage(image(`installer/${id}:v1.13.8`), { signal });
    await expect(asking).rejects.toMatchObject({ code: "factory_failed" });
  });

  test.for([
    "10.0.0.1/installer/x:v1",
    "localhost:6443/installer/x:v1",
    "intranet:443/installer/x:v1",
    "[::1]/installer/x:v1",
    "user:pw@example.com/installer/x:v1",
    "not an image",
  ])("hasImage() does not contact %s", async (reference) => {
    const fetch = async () => Promise.reject(new Error("contacted"));
    const factory = createImageFactory({ url: "https://factory.example.com", fetch, retryDelayMs: 1 });
    const error: unknown = await factory.hasImage(reference, { signal }).catch((thrown: unknown) => thrown);
    expect(error).toMatchObject({ code: "factory_failed" });
    expect(error instanceof UserError && error.cause).toBeUndefined();
  });

  test("throws the signal's reason when cancelled", async () => {
    const controller = new AbortController();
    const reason = new Error("cancelled");
    const { factory, image } = await start({
      fault: () => {
        controller.abort(reason);
        return noAnswer;
      },
    });
    const asking = factory.hasImage(image(`installer/${id}:v1.13.8`), { signal: controller.signal });
    await expect(asking).rejects.toBe(reason);
  });
});
