import { describe, expect, it } from "vitest";
import { ApiRefusal, attempt } from "../../../src/adapters/kubernetes/connection/api-failure.ts";
import { createRedactor } from "../../../src/diff/redaction/create-redactor.ts";
import { machineConfig, redactConfigs } from "../../support/redact-configs.ts";

const configs = { live: machineConfig({}), desired: undefined };

describe("a URL in text from the cluster", () => {
  it.each([
    ["https://cdn.test/blob?se=1&sig=ab%2Bcd%3D failed", "https://cdn.test/blob?<omitted> failed"],
    ["https://cdn.test?sig=abc#def", "https://cdn.test?<omitted>"],
    ["https://cdn.test/a#plum", "https://cdn.test/a#<omitted>"],
    ["https://cdn.test#plum?a=b", "https://cdn.test#<omitted>"],
    ["https://cdn.test/a;sid=plum/b?c", "https://cdn.test/a;<omitted>"],
    [
      "https://cdn.test/to/https%3A%2F%2Fa.test%2Fb%3fsig%3Dplum",
      "https://cdn.test/to/https%3A%2F%2Fa.test%2Fb%3f<omitted>",
    ],
    ['Get "https://cdn.test/a?sig=abc": EOF', 'Get "https://cdn.test/a?<omitted>": EOF'],
    ["Get 'https://cdn.test/a?b='c'&sig=abc': EOF", "Get 'https://cdn.test/a?<omitted>': EOF"],
    [String.raw`\"https://cdn.test/a?se=1\u0026sig=abc\": EOF`, String.raw`\"https://cdn.test/a?<omitted>\": EOF`],
    [String.raw`\\\"https:\/\/cdn.test\/a?b=1\\u0026sig=c\\\"`, String.raw`\\\"https:\/\/cdn.test\/a?<omitted>\\\"`],
    ["(https://cdn.test/a?token=plumtree&sig=abc).", "(https://cdn.test/a?<omitted>)."],
    ["GET /v2/blob?sig=abc: 403\nGET /v2/blob?def", "GET /v2/blob?<omitted>: 403\nGET /v2/blob?<omitted>"],
  ])("loses all that follows its path in %s", (text, shown) => {
    const redactor = createRedactor();
    expect([redactor.liveText(text), redactor.log(text, configs)]).toEqual([shown, shown]);
  });

  it("loses its query if the rest of the URL is a secret", () => {
    const redactor = createRedactor();
    redactor.learnValue("https://vault7.test/blob");
    expect(redactor.liveText("https://vault7.test/blob?sig=abc")).toBe("<secret>?<omitted>");
  });

  it("doesn't leave the end of a secret that starts in its query", () => {
    const redactor = createRedactor();
    redactor.learnValue("correct horse battery");
    expect(redactor.liveText("https://cdn.test/a?b=correct horse battery")).toBe("https://cdn.test/a?<omitted>");
  });

  it("is cut in an error from Kubernetes, but only after a secret that looks like a URL is hidden", async () => {
    const redactor = createRedactor();
    redactor.learnValue("walnut/lantern#41x");
    const message = "bad login walnut/lantern#41x at https://a.test/b#plum";
    const text = JSON.stringify({ kind: "Status", reason: "Forbidden", message });
    const refusal = new ApiRefusal({ status: 403, text } as ConstructorParameters<typeof ApiRefusal>[0]);

    const error = await attempt("read the lock", () => Promise.reject(refusal)).catch(redactor.error);

    expect(error).toMatchObject({ message: expect.stringContaining("login <secret> at https://a.test/b#<omitted>") });
  });

  it("isn't confused with a question or an expression", () => {
    const text = "is /dev/sda mounted? (is it /dev/sdb?) status.?ready; see /dev/sdc; exit #1";
    expect(createRedactor().liveText(text)).toBe(text);
  });

  it.each(["?", "/", ":", "#", ";", "%3F", "%", '/;"'])("is searched in linear time among many %s", (piece) => {
    const flood = piece.repeat(100_000);
    expect(createRedactor().liveText(`${flood} /?${flood} /a?sig=abc`)).toMatch(/ \/a\?<omitted>$/);
  });
});

describe("the decoded password of a proxy URL", () => {
  const url = "http://me:plum%21tree%2F7@proxy.test:3128";
  const env = (value: string) => ({ env: { https_proxy: value } });

  it.each([
    { name: "a live config", input: { live: env(url) } },
    { name: "a secret store", input: { main: env("ak://talos/PROXY"), values: { "ak://talos/PROXY": url } } },
  ])("is hidden if the URL comes from $name", async ({ input }) => {
    const { redactor } = await redactConfigs(input);
    expect(redactor.liveText("cannot log in with plum!tree/7")).toBe("cannot log in with <secret>");
  });
});
