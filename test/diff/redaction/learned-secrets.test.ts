/** What a redactor learns, it hides in every message. No example here is found by its shape alone. */
import { describe, expect, it } from "vitest";
import { createRedactor } from "../../../src/diff/redaction/create-redactor.ts";
import { rewriteError, withSecretScope } from "../../../src/diff/redaction/secret-scope.ts";
import { UserError } from "../../../src/shared/errors.ts";
import { machineConfig, redactConfigs, resolveWith } from "../../support/redact-configs.ts";

const hex = (text: string) => Buffer.from(text).toString("hex");

function knowing(value: string) {
  const redactor = createRedactor();
  redactor.learnValue(value);
  return redactor;
}

describe("redactor.learnValue()", () => {
  it.each([
    ["six letters and digits", "hunt3r", "hunt3r"],
    ["eight letters", "sunshine", "sunshine"],
    ["eight digits", "73914628", "73914628"],
    ["the password of a login", "admin:hunter", "hunter"],
    ["the password of a login that ends in a line break", "admin:hunter\n", "hunter"],
    ["the password of a login that `echo` piped to `base64`", btoa("me@example.com:summer-2024\n"), "summer-2024"],
    ["one line of several", "[vpn]\ncorrect horse battery\n[end]", "correct horse battery"],
    ["one setting of several", "[vpn]\nphrase = summer-2024\n", "summer-2024"],
    ["the body of a key", "-----BEGIN KEY-----\naaaa1111\nbbbb2222\n-----END KEY-----", "aaaa1111bbbb2222"],
    ["what hex encodes", hex("summer-2024"), "summer-2024"],
    ["what base64 of only hex digits encodes", "a2d5b2d5c2d5a2d5c2c", "kgyogysgykgysg"],
    ["a value in Go's JSON", "salt&pepper", "salt\\u0026pepper"],
    ["a value in ASCII JSON", "größe-2024", "gr\\u00f6\\u00dfe-2024"],
    ["a value in HTML", "salt&pepper", "salt&amp;pepper"],
  ])("hides %s", (_, value, quoted) => {
    expect(createRedactor().text(`got ${quoted} here`)).toContain(quoted);
    expect(knowing(value).text(`got ${quoted} here`)).toBe("got <secret> here");
  });

  it.each([
    ["a short word", "worker", "worker"],
    ["a short number", "500000", "500000"],
    ["a short line", "[a section]\ncorrect horse battery", "[a section]"],
    ["a line that is a host name", "time.cloudflare.com\ncorrect horse battery", "time.cloudflare.com"],
  ])("keeps %s readable", (_, value, quoted) => {
    expect(knowing(value).text(`got ${quoted} here`)).toBe(`got ${quoted} here`);
  });

  it("learns a line that is a random host name", () => {
    const host = "k8vz3nq0jw2m9xct1yue5r.example";
    expect(knowing(`[hosts]\n${host}`).isClean(host)).toBe(false);
  });

  it("hides a secret before and after a UUID, and the UUID", () => {
    const text = "summer-2024, 0b5a1f0e-7c3d-4e2b-9a1f-3c5d7e9f1a2b, summer-2024";
    expect(knowing("summer-2024").text(text)).toBe("<secret>, <secret>, <secret>");
  });

  it("hides a secret that is the start of a longer one", () => {
    const redactor = knowing("summer-2024");
    redactor.learnValue("summer-2024-and-more");
    expect(redactor.text("got summer-2024 and nothing else")).toBe("got <secret> and nothing else");
  });

  it("finds a secret behind named entities, invalid entities and an empty exception", () => {
    const redactor = knowing("summer 2024");
    expect(redactor.isClean("summer&nbsp;2024")).toBe(false);
    expect(redactor.isClean("&#9999999; summer 2024")).toBe(false);
    expect(redactor.isClean("summer 2024", { except: [""] })).toBe(false);
  });
});

describe("redactor.learn()", () => {
  const secret = "summer-2024";
  const longUrl = `https://a.example${"/plum".repeat(40)}`;

  it.each([
    ["a field for secrets", { token: secret }],
    ["a variable", { env: { A: secret } }],
    ["a named value in a file", { files: [{ content: `run with password=${secret} at boot` }] }],
    ["a pod", { pods: [{ spec: { anything: secret } }] }],
    ["a URL", { logging: { destinations: [{ endpoint: `tcp://me:${secret}@logs.example` }] } }],
    [
      "a URL's path",
      { logging: { destinations: [{ endpoint: `tcp://logs.example/token/${secret}.x` }] } },
      `${secret}.x`,
    ],
    ["a URL's query", { nodeAnnotations: { notify: `https://chat.example/?id=${secret}` } }],
    ["an argument", { install: { extraKernelArgs: [`vendor.pass=${secret}`] } }],
    ["a setting with a telling name", { nodeAnnotations: { password: secret } }],
    ["a very long URL", { env: { A: longUrl } }, longUrl],
    ["a phrase of plain words", { env: { A: "open the gate" } }, "open the gate"],
  ])("hides the secret of %s in messages", async (_, live, quoted = secret) => {
    const { redactor } = await redactConfigs({ live });
    expect(redactor.text(`got ${quoted} here`)).toBe("got <secret> here");
  });

  it.each([
    ["an address", { env: { A: "192.0.2.50:3128" } }, "192.0.2.50:3128"],
    ["two words", { env: { A: "Europe Berlin" } }, "Europe Berlin"],
    ["a pod's name", { pods: [{ metadata: { name: "vip-manager" } }] }, "vip-manager"],
    ["a node's name in a URL", { nodeAnnotations: { a: "https://a.example/talos001" } }, "talos001"],
  ])("keeps %s readable", async (_, live, quoted) => {
    expect((await redactConfigs({ live })).redactor.text(quoted)).toBe(quoted);
  });

  it("hides a live value in the place of a reference", async () => {
    const scene = { main: { certSANs: ["ak://talos/DOMAIN"] }, head: {}, live: { certSANs: ["vpn.family.example"] } };
    expect((await redactConfigs(scene)).redactor.text("vpn.family.example")).toBe("<secret>");
  });

  it("hides a resolved value in a plain setting, and each of its parts", async () => {
    const [long, short] = ["ref+sops://s.yaml#/long", "ref+sops://s.yaml#/short"];
    const config = machineConfig({ sysctls: { a: `to ${long}`, b: `door-${short}` } });
    const redactor = createRedactor();
    redactor.learn(await resolveWith(config, { [long]: secret, [short]: "7391" }));
    expect(redactor.text(`${secret}, door-7391`)).toBe("<secret>, <secret>");
  });

  it("hides a plain word only if its field is for secrets", async () => {
    const values = { "ak://talos/TOKEN": "sunshine", "ak://talos/NAME": "kubernetes" };
    const main = { token: "ak://talos/TOKEN", sysctls: { a: "ak://talos/NAME" } };
    const { redactor } = await redactConfigs({ main, values });
    expect(redactor.text("sunshine, kubernetes")).toBe("<secret>, kubernetes");
  });

  it("takes only an image's digest for public", async () => {
    const [digest, key] = ["4f1d8a2b".repeat(8), "9c3e7f60".repeat(8)];
    const { redactor } = await redactConfigs({
      main: { install: { image: `a.example/${digest}:v1` }, sysctls: { key } },
    });
    expect(redactor.text(`${digest}, ${key}`)).toBe(`${digest}, <secret>`);
  });
});

describe("a pull request's guess", () => {
  const secret = "summer-2024";
  const sops = "ref+sops://s.yaml#/a";

  it("doesn't uncover a secret in a node's text", async () => {
    const { redactor } = await redactConfigs({ head: { certSANs: [secret] }, live: { token: secret } });
    expect(redactor.liveText(secret)).toBe("<secret>");
  });

  it("doesn't uncover a secret if it is in a field for secrets itself", async () => {
    const { redactor } = await redactConfigs({ head: { ca: { key: secret } }, live: { token: secret } });
    expect(redactor.text(secret)).toBe("<secret>");
  });

  it("isn't confirmed by a message that quotes it", async () => {
    const { redactor } = await redactConfigs({ head: { certSANs: [secret] }, live: { token: secret } });
    expect(redactor.text(secret)).toBe(secret);
  });

  it("hides no message if it is plain text in a field for secrets", async () => {
    expect((await redactConfigs({ head: { token: secret } })).redactor.text(secret)).toBe(secret);
  });

  it("isn't confirmed by a message that joins its keys", async () => {
    const head = { kubelet: { extraConfig: { orchard: { example: 1 } } } };
    const { redactor } = await redactConfigs({ head, live: { token: "orchard.example" } });
    const path = "machine.kubelet.extraConfig.orchard.example";
    expect(redactor.text(path)).toBe(path);
  });

  it("hides no message if its author has encrypted it", async () => {
    const { redactor } = await redactConfigs({ head: { token: sops }, values: { [sops]: secret } });
    expect(redactor.text(secret)).toBe(secret);
  });

  it("isn't what a store outside the repository holds", async () => {
    const { redactor } = await redactConfigs({ head: { token: "ak://talos/A" }, values: { "ak://talos/A": secret } });
    expect(redactor.text(secret)).toBe("<secret>");
  });

  it("isn't an encrypted part of a value that the node has already", async () => {
    const main = { sysctls: { a: `to ${sops}` } };
    const { redactor } = await redactConfigs({
      main,
      live: { sysctls: { a: `to ${secret}` } },
      values: { [sops]: secret },
    });
    expect(redactor.text(secret)).toBe("<secret>");
  });
});

describe("redactor.log()", () => {
  it.each([
    ["a value that only the node has", { live: { sysctls: { a: "7391" } } }, "7391"],
    ["a part of a value", { live: { sysctls: { a: "via vpn.family.example now" } } }, "www.vpn.family.example"],
    ["a resolved word", { main: { sysctls: { a: "ak://talos/A" } }, values: { "ak://talos/A": "plum" } }, "plum"],
    ["a host in another case", { live: { sysctls: { a: "Vpn.Family.example" } } }, "VPN.family.EXAMPLE"],
    ["the start of a value", { live: { sysctls: { a: "plumtreeladder77" } } }, "plumtre"],
    ["a piece of a value", { live: { sysctls: { a: "x7Kq2mPz9wLr" } } }, "Kq2mPz9"],
    ["a right guess", { head: { sysctls: { b: "plum" } }, live: { sysctls: { a: "plum" } } }, "plum"],
    ["a wrong guess", { head: { sysctls: { b: "pear" } }, live: { sysctls: { a: "plum" } } }, "pear"],
  ])("hides %s", async (_, scene, quoted) => {
    const { redactor, configs } = await redactConfigs(scene);
    expect(redactor.log(`cannot use ${quoted} here`, configs)).toBe("cannot use <value> here");
  });

  it.each([
    ["got plum to tree instead", "got <value> <value> <value> instead"],
    ["cannot unmarshal !!str `plum to...` into int", "cannot unmarshal !!str `<value>...` into int"],
  ])("hides a passphrase of short words in: %s", async (log, shown) => {
    const { redactor, configs } = await redactConfigs({ live: { sysctls: { a: "key plum to tree ladder" } } });
    expect(redactor.log(log, configs)).toBe(shown);
  });

  it("hides a passphrase in any alphabet", async () => {
    const { redactor, configs } = await redactConfigs({ live: { sysctls: { a: "key слива на дереве" } } });
    expect(redactor.log("İzmir got слива на дереве", configs)).toBe("İzmir got <value> <value> <value>");
  });

  it("keeps an error that shares its words with a file, but not that file's passphrase", async () => {
    const content = "# if it failed to connect\ntimeoutSeconds: 5\npassword = key plum to tree\n";
    const { redactor, configs } = await redactConfigs({ live: { files: [{ content }] } });
    expect(redactor.log("failed to connect: timeout, got plum to tree", configs)).toBe(
      "failed to connect: timeout, got <value> <value> <value>",
    );
  });

  it("keeps trusted values, switches, short values and the plain words of a file", async () => {
    const main = { certSANs: ["plain.example"] };
    const live = { ...main, sysctls: { a: "true", b: "1", c: "reach v1.2 if you cannot" } };
    const { redactor, configs } = await redactConfigs({ main, live });
    const log = "cannot reach plain.example: true after 1 try with v1.2";
    expect(redactor.log(log, configs)).toBe(log);
  });
});

describe("withSecretScope()", () => {
  it("removes a resolved word from an error", async () => {
    const work = withSecretScope(async ({ onResolved }) => {
      onResolved("hunter");
      throw new UserError("got hunter", { code: "timeout", hint: "Not hunter.", log: "hunter" });
    });
    await expect(work).rejects.toMatchObject({ message: "got <secret>", hint: "Not <secret>.", log: "<secret>" });
  });

  it("doesn't turn a bug into an error whose text is shown", () => {
    const bug = new Error("got hunter");
    expect(rewriteError(bug, (text) => `${text}!`)).toBe(bug);
  });
});
