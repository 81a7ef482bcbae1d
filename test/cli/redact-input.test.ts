/** `redact` on a config as users really pass it: wrapped, quoted, colored or saved in another encoding. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { parseAllDocuments, stringify } from "yaml";
import { callCli } from "../support/call-cli.ts";
import { sampleRuns } from "../support/sample-in-fast-run.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";

type Change = (text: string) => string;

/** Each part of a config holds one secret. None of them looks like a secret, and only some have a telling name. */
const parts: Readonly<Record<string, (secret: string) => string>> = {
  password: (secret) =>
    `machine:\n  registries:\n    config:\n      a.test:\n        auth:\n          password: ${secret}\n`,
  passphrase: (secret) =>
    `machine:\n  systemDiskEncryption:\n    state:\n      keys:\n        - static:\n            passphrase: ${secret}\n`,
  file: (secret) => `machine:\n  files:\n    - path: /var/a\n      content: |\n        MONITOR ups ${secret}\n`,
  manifest: (secret) =>
    `cluster:\n  inlineManifests:\n    - name: a\n      contents: |\n        kind: Secret\n        stringData:\n          url: ${secret}\n`,
  clusterId: (secret) => `cluster:\n  id: ${secret}\n`,
  document: (secret) =>
    `apiVersion: v1alpha1\nkind: ExtensionServiceConfig\nname: a\nconfigFiles:\n  - mountPath: /a\n    content: ${secret}\n`,
};

const documentsOf = (text: string) => parseAllDocuments(text).map((document) => document.toJS());
const resource = (spec: unknown, id = "v1alpha1") => ({
  node: "192.0.2.11",
  metadata: { namespace: "config", type: "MachineConfigs.config.talos.dev", id },
  spec,
});
const json = (value: unknown) => `${JSON.stringify(value, null, 4)}\n`;
const eachLine = (prefix: (index: number) => string) => (text: string) =>
  text
    .replace(/\n$/, "")
    .split("\n")
    .map((line, index) => `${prefix(index)}${line}\n`)
    .join("");

/** These forms must give exactly the result of the bare config. */
const equivalents: Readonly<Record<string, Change>> = {
  bare: (text) => text,
  "get mc -o yaml": (text) => stringify(resource(text)),
  "get mc -o yaml, with both IDs": (text) =>
    `${stringify(resource(text, "persistent"))}---\n${stringify(resource(text))}`,
  "get mc -o json": (text) => json(resource(text)),
  "get mc -o json, with both IDs": (text) => json(resource(text, "persistent")) + json(resource(text)),
  "get mc -o json | jq -c": (text) => `${JSON.stringify(resource(text))}\n`.repeat(2),
  "get mc before Talos 1.9": (text) => stringify(resource(documentsOf(text)[0])),
};

const wrappers: Readonly<Record<string, Change>> = {
  ...equivalents,
  json: (text) => json(documentsOf(text)[0]),
  "jq .spec": (text) => json(text),
  "a list": (text) => stringify(documentsOf(text)),
  "a patch in talconfig.yaml": (text) => stringify({ clusterName: "a", patches: [text] }),
  "a nested map": (text) => stringify({ values: { talos: documentsOf(text)[0] } }),
  "a custom resource": (text) => stringify({ apiVersion: "a.test/v1", kind: "A", spec: documentsOf(text)[0] }),
  "a Secret": (text) => stringify({ apiVersion: "v1", kind: "Secret", data: { a: btoa(text) } }),
  "a code block": (text) => `My config:\n\`\`\`yaml\n${text}\`\`\`\n`,
  "a log line": (text) => `time=12:00 msg=applying config=${JSON.stringify(text)}\n`,
  "a twice quoted log line": (text) => json({ log: JSON.stringify({ config: JSON.stringify(documentsOf(text)[0]) }) }),
  "a Terraform plan": (text) => `  + machine_configuration = <<-EOT\n${eachLine(() => "        ")(text)}    EOT\n`,
  "the last lines in a diff": (text) => `@@ -8,2 +8,2 @@\n${text.split("\n").slice(-2).join("\n")}`,
  "the last lines in a normal diff": (text) => `8c8\n> ${text.split("\n").slice(-2).join("\n")}`,
  "cat -A": (text) => text.replaceAll("\n", "^M$\n"),
  "a box": (text) => text.replace(/^.+$/gm, (line) => `│ ${line.padEnd(70)} │`),
  "a JSON patch": (text) =>
    stringify([{ op: "add", path: "/machine/systemDiskEncryption/state/keys/0/static", value: documentsOf(text)[0] }]),
  "one line": (text) => text.replace(/\s+/g, " "),
  "a URL": (text) => `GET ${encodeURIComponent(text)}\n`,
  base64: (text) => btoa(text).replace(/.{76}/g, "$&\n"),
};

const prefixes: Readonly<Record<string, Change>> = {
  none: (text) => text,
  ...Object.fromEntries(
    [
      "+",
      "+ ",
      "-",
      "- ",
      ">",
      "> ",
      "> > ",
      "# ",
      "// ",
      "  ",
      "\t",
      "\u00a0",
      "| ",
      "node1: ",
      "a.yaml:",
      "[talos] ",
    ].map((prefix) => [JSON.stringify(prefix), eachLine(() => prefix)]),
  ),
  "line numbers": eachLine((index) => `${String(index + 1).padStart(6)}\t`),
  "grep -n": eachLine((index) => `talos/a.yaml:${index + 1}:`),
  timestamps: eachLine((index) => `2027-01-05T12:00:${String(index % 60).padStart(2, "0")}Z `),
  "some added lines": eachLine((index) => (index % 3 === 2 ? "+" : " ")),
};

const colorKeys = (start: string) => (text: string) => text.replace(/\b\w+(?="?:)/g, `${start}[36m$&${start}[0m`);
const colors: Readonly<Record<string, Change>> = { none: (text) => text, "yq -C": colorKeys("\u001b") };
const pastedColors = { ...colors, "cat -v": colorKeys("^["), pasted: colorKeys("") };

const encodings: Readonly<Record<string, (text: string) => Buffer>> = {
  "UTF-8": (text) => Buffer.from(text),
  "UTF-8 from Notepad": (text) => Buffer.from(`\ufeff${text.replaceAll("\n", "\r\n")}`),
  "CR line ends": (text) => Buffer.from(text.replaceAll("\n", "\r")),
  PowerShell: (text) => Buffer.from(`\ufeff${text.replaceAll("\n", "\r\n")}`, "utf16le"),
  "UTF-16BE": (text) => Buffer.from(`\ufeff${text}`, "utf16le").swap16(),
};
const unreadableEncodings = {
  "UTF-16 without a BOM": (text: string) => Buffer.from(text, "utf16le"),
  "UTF-32": (text: string) => Buffer.from(Uint32Array.from(`\ufeff${text}`, (one) => one.codePointAt(0) ?? 0).buffer),
  gzip: (text: string) => gzipSync(text),
};

async function openRedact() {
  const directory = await temporaryFolder();
  return async (input: Buffer | string) => {
    await writeFile(join(directory, "input"), input);
    return callCli(["redact", "input"], { directory });
  };
}

/** Picks an entry by its name, which makes a counterexample readable. */
const oneOf = <Value>(table: Readonly<Record<string, Value>>) => fc.constantFrom(...Object.entries(table));
const words = fc.constantFrom("walnut", "lantern", "pebble", "orchard", "kettle");
const secrets = fc.tuple(words, fc.constantFrom(" ", "-", ""), words).map((pieces) => pieces.join(""));
const anySecret = /walnut|lantern|pebble|orchard|kettle/;

describe("redact", () => {
  it("prints no secret of a config, whatever its wrapper, prefix, colors and encoding", async () => {
    const redact = await openRedact();
    const forms = fc.tuple(oneOf(wrappers), oneOf(prefixes), oneOf(pastedColors));
    const property = fc.property(
      oneOf(parts),
      secrets,
      forms,
      oneOf({ ...encodings, ...unreadableEncodings }),
      async ([, part], secret, changes, [, encode]) => {
        const text = changes.reduce((result, [, change]) => change(result), part(secret));
        const { code, stdout, stderr } = await redact(encode(text));

        const decoded = Buffer.from(stdout.replace(/[^\w+/]/g, ""), "base64");
        expect(`${stdout}${stderr}${decoded}`.replaceAll("\0", "")).not.toMatch(anySecret);
        expect({ code, stdout, stderr }).toMatchObject(
          code === 0 ? {} : { code: 1, stdout: "", stderr: expect.stringMatching(/Cannot (read|redact) input: /) },
        );
      },
    );
    await fc.assert(property, { seed: 109, numRuns: sampleRuns(4_500) });
  });

  it("prints the same for the output of talosctl, and for any readable encoding, as for the bare config", async () => {
    const redact = await openRedact();
    const property = fc.property(
      oneOf(parts),
      fc.tuple(oneOf(equivalents), oneOf(colors)),
      oneOf(encodings),
      async ([, part], [[, wrap], [, color]], [, encode]) => {
        const bare = await redact(part("walnut-lantern"));
        expect(bare).toMatchObject({ code: 0, stdout: expect.stringContaining("<secret>"), stderr: "" });
        expect(await redact(encode(color(wrap(part("walnut-lantern")))))).toEqual(bare);
      },
    );
    await fc.assert(property, { seed: 109, numRuns: sampleRuns(450) });
  });

  it("prints the config of each node", async () => {
    const redact = await openRedact();
    const configs = ["a", "b"].map((name) => `machine:\n    token: walnut\n    type: ${name}\n`);
    const { stdout } = await redact(configs.map((config) => json(resource(config))).join(""));
    expect(stdout).toBe(configs.join("---\n").replaceAll("walnut", "<secret>"));
  });

  it.each([
    "- op: replace\n  path: /machine/systemDiskEncryption/state/keys/0/static/passphrase\n  value: walnut\n",
    "machine.registries.config.a.auth.password\n  ± value change\n    - walnut\n    + lantern\n",
    "> kind: ExtensionServiceConfig\n> environment:\n>   - A=walnut\n",
  ])("refuses the part of a config in %j", async (text) => {
    expect(await (await openRedact())(text)).toMatchObject({ code: 1, stdout: "" });
  });

  it.each([" ", "\\", '"', 'a="', "/", "%"])("takes linear time for many %j", async (piece) => {
    const text = `a b\nmachine${piece.repeat(300_000)}:${piece.repeat(300_000)}z\n`;
    expect((await (await openRedact())(text)).code).toBe(0);
  });

  it("names the line where a config starts inside other text", async () => {
    const redact = await openRedact();
    const { stderr } = await redact("Hello,\n\n> machine:\n>   token: walnut\n");
    expect(stderr).toMatch(/line 3\b/);
  });

  it.each([
    ["    password: walnut lantern\n    [", "    password: <secret>\n    [\n"],
    ['log {"password":"walnut lantern","a":"b"}', 'log {"password":"<secret>","a":"b"}\n'],
    ['  ~ password = "walnut" -> "lantern"\n[', "  ~ password = <secret>\n[\n"],
    ["12:00:00Z   password: ***\n[", "12:00:00Z   password: <secret>\n[\n"],
    ["a : b\npassword : walnut\n[", "a : b\npassword : <secret>\n[\n"],
    ['{"files":[{"content":"walnut","path":"/a"}]}', "files:\n    - content: <secret>\n      path: /a\n"],
    ["spec:\n  environment: [A=walnut]", "spec:\n    environment:\n        - <secret>\n"],
    ['Get "https://cdn.test/a;walnut": EOF\n[', 'Get "https://cdn.test/a;<omitted>": EOF\n[\n'],
  ])("hides what it can recognize in other text: %j", async (text, shown) => {
    const redact = await openRedact();
    expect((await redact(`${text}\n`)).stdout).toBe(shown);
  });

  it.each([
    "192.0.2.11: user: warning: [talos] failed to join the cluster: network: timeout\n".repeat(2),
    "cannot get kube-system/cilium-secret: not found\n".repeat(2),
    'msg="starting" version="v1alpha1"\n',
    "[talos] cannot refresh token: context deadline exceeded\n[talos] 1 error occurred in the machine:\n",
    '[talos] controller failed {"controller": "v1alpha1.ServiceController", "config": {"machine": "a"}}\n',
    "clusters:\n    main:\n        config:\n            base: talos/base.yaml\n",
  ])("prints text without a config as it is: %j", async (text) => {
    const redact = await openRedact();
    expect(await redact(text)).toMatchObject({ code: 0, stdout: text });
  });
});
