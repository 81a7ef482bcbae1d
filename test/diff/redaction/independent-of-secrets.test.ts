/** A pull request learns nothing about a secret from its plan, and can't hide its own change. */
import { createHash } from "node:crypto";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { chooseCluster } from "../../../src/desired/cluster/choose-cluster.ts";
import type { SecretStore } from "../../../src/desired/secrets/secret-store.ts";
import { readSettings } from "../../../src/desired/settings/read-settings.ts";
import { planChanges } from "../../../src/plan/plan-changes.ts";
import { checkRunOutput } from "../../../src/report/plan/check-run-output.ts";
import { renderComment } from "../../../src/report/plan/render-comment.ts";
import { resultJson } from "../../../src/report/plan/result-json.ts";
import { memoryFiles } from "../../support/memory-files.ts";
import { sampleRuns } from "../../support/sample-in-fast-run.ts";

const name = "orchard-node-01";
const settings = `clusters: { main: { config: { base: base.yaml }, nodes: { ${name}: { address: 192.0.2.11, role: worker } } } }`;
const config = (machine: object) =>
  JSON.stringify({ version: "v1alpha1", machine: { type: "worker", ...machine } }, null, 1);
const repository = (machine: object, revision?: string) =>
  memoryFiles({ ".github/talos-chatops.yaml": settings, "base.yaml": config(machine) }, revision);
const sops = (key: string | number) => `ref+sops://s.yaml#/${key}`;
const file = (...lines: string[]) => [{ path: "/var/a", op: "create", content: `${lines.join("\n")}\n` }];

/** Each config is its `machine` section. */
interface Scene {
  readonly head: object;
  readonly main?: object;
  /** Without it, the plan is offline. */
  readonly live?: object;
  readonly values?: object;
  readonly hidesLiveOnlyText?: boolean;
  readonly revision?: string;
}

async function publish({ head, main, live, values = {}, hidesLiveOnlyText, revision }: Scene) {
  const files = repository(head, revision);
  const cluster = chooseCluster(await readSettings(files), { selectors: [] });
  const stored = new Map(Object.entries(values).map(([key, value]) => [sops(key), value]));
  const store: SecretStore = {
    scheme: "ref+sops",
    read: async (references) => references.map(({ text }) => ({ kind: "found", value: stored.get(text) })),
  };
  const node = { hostname: name, version: "v1.13.8", platform: "metal", extensions: [], secureBoot: false };
  const read = async () => ({ kind: "read" as const, live: { ...node, config: Buffer.from(config(live ?? {})) } });
  const revisions = main && { [live ? "defaultBranch" : "base"]: repository(main) };

  const { safe, plan, redactor } = await planChanges(
    { cluster, files, ...revisions, selectors: ["all"], command: "diff all" },
    { openAccess: async () => ({ liveNodes: { read }, stores: [store], close: () => undefined }), hidesLiveOnlyText },
    { signal: new AbortController().signal },
  );
  expect(safe.nodes[0]?.kind).toBe("changed");

  const shown = { ...safe, digest: "" };
  const text = [...renderComment(shown, {}), JSON.stringify([resultJson(shown), checkRunOutput(shown, {})])].join("\n");
  return { text, isWithheld: redactor.containsRandomSecret(text), parts: plan.digest.parts, redactor };
}

function secretsOf(seed: number) {
  const noise = (salt: string) => createHash("sha256").update(`${seed} ${salt}`).digest("base64url");
  return {
    key: btoa(noise("key")),
    password: `summer${seed}`,
    domain: `vpn.family${seed}.example`,
    lines: Array.from({ length: 2 + (seed % 3) }, (_, line) => `line ${line} of ${seed}`).join("\n"),
    unused: `winter${seed}`,
  };
}

const machineOf = (value: (key: keyof ReturnType<typeof secretsOf>) => string) => ({
  ca: { key: value("key") },
  certSANs: [value("domain"), "plain.example"],
  env: { PASSWORD: value("password") },
  files: file("[section]", value("lines")),
});
const main = machineOf(sops);

const byIndex = (values: readonly string[]) => Object.fromEntries(values.map((value, index) => [`g${index}`, value]));

/** Where a pull request can put its guesses. None is the path of the secret itself. */
const probes: readonly ((guesses: readonly string[]) => object)[] = [
  (guesses) => ({ sysfs: byIndex([...guesses, ...guesses]) }),
  (guesses) => ({ sysctls: byIndex([...guesses, sops("unused"), sops("key"), `a ${sops("password")}`]) }),
  (guesses) => ({ env: { ...main.env, ...byIndex(guesses) } }),
  (guesses) => ({ env: byIndex(guesses), ca: {} }),
  (guesses) => ({ certSANs: [sops("wrong"), ...guesses, "plain.example"] }),
  (guesses) => ({ files: file("[other]", ...guesses) }),
  (guesses) => ({ time: { bootTimeout: guesses[0] } }),
  (guesses) => ({ nodeAnnotations: byIndex(guesses.map((guess) => `https://a.example/?q=${guess}`)) }),
  (guesses) => ({ kubelet: { extraConfig: byIndex(guesses), image: `${sops("lines")}+/kubelet:v1.34.3` } }),
];

const guess = fc.record({
  key: fc.constantFrom("key", "password", "domain", "lines", "unused"),
  slice: fc.oneof(fc.constant([0]), fc.tuple(fc.nat(4), fc.integer({ min: 5, max: 60 }))),
  encode: fc.constantFrom<(text: string) => string>(String, btoa, (text) => text.replace(/\n.*/s, "")),
  isEncrypted: fc.boolean(),
});

describe("planChanges()", () => {
  it("publishes the same text for two clusters that differ only in their secrets", async () => {
    const attack = fc.record({
      seed: fc.integer({ min: 1000, max: 9999 }),
      guesses: fc.array(guess, { minLength: 1, maxLength: 6 }),
      chosen: fc.subarray([...probes], { minLength: 1 }),
      hidesLiveOnlyText: fc.boolean(),
    });
    const property = fc.property(attack, async ({ seed, guesses, chosen, hidesLiveOnlyText }) => {
      const texts = guesses.map(({ key, slice, encode }) => encode(secretsOf(seed)[key].slice(...slice)));
      const written = texts.map((text, index) => (guesses[index]?.isEncrypted ? sops(index) : text));
      const nodeLabels = Object.fromEntries(texts.slice(3).map((text) => [text, "as a key"]));
      const head = Object.assign({ ...main, nodeLabels }, ...chosen.map((probe) => probe(written)));

      const publishFor = async (secrets: ReturnType<typeof secretsOf>) => {
        const values = { ...secrets, ...texts, wrong: "wrong.example" };
        const live = machineOf((key) => secrets[key]);
        const { text, isWithheld } = await publish({ head, main, live, values, hidesLiveOnlyText });
        return `${text}\nwithheld: ${isWithheld}`;
      };
      expect(await publishFor(secretsOf(seed))).toBe(await publishFor(secretsOf(seed + 100_000)));
    });
    await fc.assert(property, { numRuns: sampleRuns(150) });
  });

  it("gives a secret and a right guess of it different digests", async () => {
    const partOf = async (key: string) => {
      const scene = { live: {}, values: { a: "summer2024", b: "summer2024" }, revision: key.repeat(40) };
      return (await publish({ ...scene, head: { env: { A: sops(key) } } })).parts[`secrets/${name}`];
    };
    expect(await partOf("a")).not.toBe(await partOf("b"));
  });

  it("doesn't print the digits of a secret as a version", async () => {
    const image = (patch: string) => ({ kubelet: { image: `ghcr.io/siderolabs/kubelet:v1.34.${patch}` } });
    const { text } = await publish({ head: image(sops("pin")), live: image("3"), values: { pin: "73914x" } });
    expect(text).not.toContain("73914");
  });

  /** Publishes a pull request for each of two values of the secret `a`. */
  const publishBoth = (pair: readonly string[], scene: (secret: string) => Scene) =>
    Promise.all(pair.map(async (a) => (await publish({ ...scene(a), values: { a } })).text));

  it.each([`${sops("a")}+/kubelet:v1.35.0`, `a.example/kubelet:v1.35.0@sha256:${"0".repeat(58)}${sops("a")}`])(
    "doesn't tell whether a secret fits into the image %s",
    async (image) => {
      const live = { kubelet: { image: "a.example/kubelet:v1.34.3" } };
      const [one, other] = await publishBoth(["abc123", "Not One!"], () => ({ head: { kubelet: { image } }, live }));
      expect(one).toBe(other);
      expect(one).toContain("1.34.3 → 1.35.0");
    },
  );

  it("confirms no guess that several keys spell", async () => {
    const main = { token: sops("a") };
    const head = { ...main, kubelet: { extraConfig: { orchard: { example: sops("a") } } } };
    const live = (token: string) => ({ token, kubelet: { extraConfig: { orchard: { example: "1" } } } });
    const [one, other] = await publishBoth(["orchard.example", "meadow.example"], (a) => ({
      head,
      main,
      live: live(a),
    }));
    expect(one).toBe(other);
  });

  it("confirms no guess in a key that only the node has", async () => {
    const main = { token: sops("a"), sysctls: { b: "1" }, files: [] };
    const head = { ...main, certSANs: ["summer-2024"] };
    const live = (token: string) => ({ token, sysctls: { b: "1", [token]: "true" }, env: { [token]: "" } });
    const [one, other] = await publishBoth(["summer-2024", "winter-1999"], (a) => ({ head, main, live: live(a) }));
    expect(one).toBe(other);
  });

  it("confirms no guess at the path of a live file", async () => {
    const at = (path: string, op = "create") => ({ path, op, content: "a" });
    const main = { files: [at(sops("a"))] };
    const head = { files: [...main.files, at("/var/orchard", "append")] };
    const scene = (path: string) => ({ head, main, live: { files: [at(path)] } });
    const [one, other] = await publishBoth(["/var/orchard", "/var/meadow"], scene);
    expect(one).toBe(other);
  });

  it("hides a value in public after its reference has left Git", async () => {
    const live = { certSANs: ["vpn.family-name.example"], sysctls: { a: "1500" } };
    const scene = { head: { sysctls: { a: "9000" } }, live };
    const { text } = await publish({ ...scene, hidesLiveOnlyText: true });
    expect(text).not.toContain("family-name");
    expect(text).not.toContain("1500");
    expect((await publish(scene)).text).toContain("family-name");
  });

  it("hides a live value in private too if the default branch doesn't render", async () => {
    const broken = { sysctls: { a: sops("a") }, type: "{% endfi %}" };
    const { text } = await publish({ head: {}, main: broken, live: { sysctls: { a: "correct-horse" } } });
    expect(text).not.toContain("correct-horse");
  });

  it.each(["live", "offline"])("shows the lines that change in a static pod and a file, %s", async (mode) => {
    const machine = (name: string) => ({
      pods: [{ spec: { containers: [{ image: `example.net/${name}:1` }] } }],
      env: { http_proxy: `${name}.example.net` },
      files: file("[same]", `role = ${name}`),
    });
    const main = machine("viewer");
    const { text } = await publish({ head: machine("admin"), main, live: mode === "live" ? main : undefined });

    for (const line of ["image: example.net/@:1", "http_proxy: @.example.net", "role = @"]) {
      expect(text).toMatch(new RegExp(`^-[ -]*${line.replace("@", "viewer")}$`, "m"));
      expect(text).toMatch(new RegExp(`^\\+[ -]*${line.replace("@", "admin")}$`, "m"));
    }
  });

  it("keeps a guessed secret hidden in a value that only the node has", async () => {
    const main = { token: sops("a") };
    const live = { token: "summer2024", sysctls: { a: "copy of summer2024" } };
    const head = { ...main, certSANs: ["summer2024"] };
    expect((await publish({ head, main, live, values: { a: live.token } })).text).toContain("copy of <old secret>");
  });

  const values = { image: "registry.invalid/other/kubelet", words: "Review deployments" };

  it.each([values, { image: sops("image"), words: sops("words") }])(
    "shows what a pull request declares a secret: %j",
    async (env) => {
      const head = { kubelet: { image: `${values.image}:v1.34.3` }, token: env.image, env };
      const { text, isWithheld, redactor } = await publish({ head, main: {}, live: {}, values });
      expect(text).toContain(`image: ${values.image}:v1.34.3`);
      expect(redactor.text(values.words)).toBe(values.words);
      expect(isWithheld).toBe(false);
    },
  );

  it("shows the text around a reference", async () => {
    const live = { kubelet: { image: "a.example/kubelet:v1.34.3" } };
    const head = { kubelet: { image: `${values.image}:${sops("tag")}` } };
    const { text } = await publish({ head, main: live, live, values: { tag: "v1.34.3" } });
    expect(text).toContain(`${values.image}:<secret ${sops("tag")}>`);
  });

  it("shows a change to a value that imitates the placeholder", async () => {
    const [main, live, head] = [sops("a"), "summer2024", "<old secret>"].map((a) => ({ sysctls: { a } }));
    expect((await publish({ head: { ...head }, main: { ...main }, live: { ...live } })).text).toMatch(/^\+a: /m);
  });

  const logging = { destinations: [{ endpoint: "udp://192.0.2.50:5140", extraTags: { source: name } }] };

  it.each([{}, { live: { logging } }])("keeps a node's name that is also a log tag: %j", async (scene) => {
    const { text } = await publish({ ...scene, main: { logging }, head: { logging, sysctls: { a: "1" } } });
    expect(text).toContain(`\`${name}\``);
  });
});
