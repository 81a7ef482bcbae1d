import { describe, expect, it } from "vitest";
import type { NodeDiff } from "../../../src/diff/node-diff.ts";
import { createRedactor, type Redactor } from "../../../src/diff/redaction/create-redactor.ts";
import { UserError } from "../../../src/shared/errors.ts";
import { encodeYaml } from "../../../src/talos/tree/encode-yaml.ts";
import { parseMachineConfig } from "../../../src/talos/tree/machine-config.ts";
import { changedNode, node, plan, revision, unchangedNode } from "../../support/plans.ts";

function redactYaml(yaml: string, redactor: Redactor = createRedactor()): string {
  const config = parseMachineConfig(yaml, { file: "config.yaml" });
  redactor.learn(config);
  const texts = config.documents.map(({ root, id }) => encodeYaml(redactor.tree(root, id), { secret: () => "?" }));
  return texts.join("---\n");
}

describe("redactor.tree()", () => {
  it.each([
    { name: "a token", yaml: "machine:\n    token: abc\n", shown: "machine:\n    token: <secret>\n" },
    {
      name: "a certificate",
      yaml: "machine:\n    ca:\n        crt: LS0tLS1CRUdJTg==\n",
      shown: "machine:\n    ca:\n        crt: <certificate>\n",
    },
    {
      name: "a file's content",
      yaml: "machine:\n    files:\n        - path: /etc/a\n          content: |\n              a\n              b\n",
      shown: "machine:\n    files:\n        - path: /etc/a\n          content: <secret>\n",
    },
    {
      name: "variables",
      yaml: "machine:\n    env:\n        HTTP_PROXY: http://proxy:3128\n",
      shown: "machine:\n    env:\n        HTTP_PROXY: <secret>\n",
    },
    {
      name: "the credentials of a URL",
      yaml: "cluster:\n    extraManifests:\n        - https://me:pw@example.com/a.yaml?ref=main#top\n",
      shown: "cluster:\n    extraManifests:\n        - https://<secret>@example.com/a.yaml?ref=<secret>#<secret>\n",
    },
    {
      name: "a secret argument",
      yaml: "machine:\n    install:\n        extraKernelArgs:\n            - net.ifnames=0\n            - my.token=hunter2\n",
      shown:
        "machine:\n    install:\n        extraKernelArgs:\n            - net.ifnames=0\n            - my.token=<secret>\n",
    },
    {
      name: "a plain argument with a telling name",
      yaml: "cluster:\n    apiServer:\n        extraArgs:\n            service-account-key-file: /etc/kubernetes/sa.pub\n            token-ttl: 24h0m0s\n",
      shown:
        "cluster:\n    apiServer:\n        extraArgs:\n            service-account-key-file: /etc/kubernetes/sa.pub\n            token-ttl: 24h0m0s\n",
    },
    {
      name: "a kind that Talos does not have",
      yaml: "apiVersion: v1alpha1\nkind: NewConfig\nname: one\nsize: 3\ntext: hello\n",
      shown: "apiVersion: v1alpha1\nkind: NewConfig\nname: one\nsize: 3\ntext: <secret>\n",
    },
    {
      name: "a known kind of another version",
      yaml: "apiVersion: v1beta1\nkind: HostnameConfig\nhostname: a\n",
      shown: "apiVersion: v1beta1\nkind: HostnameConfig\nhostname: <secret>\n",
    },
    {
      name: "a kind that is named like the root document",
      yaml: "apiVersion: v1alpha1\nkind: v1alpha1\ntext: hello\n",
      shown: "apiVersion: v1alpha1\nkind: v1alpha1\ntext: <secret>\n",
    },
    {
      name: "an unresolved reference",
      yaml: "machine:\n    token: ak://talos/TOKEN\n",
      shown: "machine:\n    token: ak://talos/TOKEN\n",
    },
    { name: "an empty value", yaml: 'machine:\n    token: ""\n', shown: 'machine:\n    token: ""\n' },
    {
      name: "a number for a secret",
      yaml: "cluster:\n    secret: 123456\n",
      shown: "cluster:\n    secret: <secret>\n",
    },
    {
      name: "a key that is a secret",
      yaml: "machine:\n    token: abcdef.0123456789abcdef\n    nodeLabels:\n        abcdef.0123456789abcdef: x\n",
      shown: "machine:\n    token: <secret>\n    nodeLabels:\n        <secret>: x\n",
    },
  ])("redacts $name", ({ yaml, shown }) => {
    expect(redactYaml(yaml)).toBe(shown);
  });

  it("redacts a word from a store only at its key", () => {
    const secrets = { "ak://talos/NAME": "kubernetes" };
    const given = changedNode("a", {
      live: "cluster:\n  clusterName: other\n  discovery:\n    registries:\n      kubernetes: {}\n",
      desired: "cluster:\n  clusterName: ak://talos/NAME\n",
      secrets,
    });
    const [safe] = createRedactor().plan(plan([given])).nodes;
    const document = safe?.kind === "changed" ? safe.documents[0] : undefined;
    const shown = JSON.stringify([document?.live, document?.desired], (_, value) =>
      value instanceof Map ? Object.fromEntries(value) : value,
    );
    expect(shown).toContain('"kubernetes"');
    expect(shown).toMatch(/<secret ak:\/\/talos\/NAME>/);
  });

  it("redacts a short value from a store on both sides, but only at its key", () => {
    const redactor = createRedactor();
    const config = (vlan: unknown) =>
      changedNode("a", {
        live: "cluster:\n  clusterName: main\n  network:\n    dnsDomain: main\n",
        desired: `cluster:\n  clusterName: ${vlan}\n  network:\n    dnsDomain: other\n`,
        secrets: { "ak://talos/NAME": "main" },
      });
    const [safe] = redactor.plan(plan([config("ak://talos/NAME")])).nodes;
    const document = safe?.kind === "changed" ? safe.documents[0] : undefined;
    const text = (side: "live" | "desired") =>
      document?.[side] === undefined ? "" : encodeYaml(document[side], { secret: () => "?" });
    expect(text("live").split("\n")[1]).toBe(text("desired").split("\n")[1]);
    expect(text("live")).toContain("dnsDomain: main");
  });

  it("redacts a value that it showed before learning it", () => {
    const redactor = createRedactor();
    expect(redactYaml("machine: { type: summer2024 }", redactor)).toContain("summer2024");
    expect(redactYaml("machine: { type: summer2024, env: { type: summer2024 } }", redactor)).not.toContain("summer");
  });

  it.each([
    ["install: { extraKernelArgs: [vendor.pass=hunter] }", "hunter"],
    ["install: { extraKernelArgs: [vendor.pass=123456] }", "123456"],
    ["install: { extraKernelArgs: ['cifs=user=a,pass=hunter'] }", "hunter"],
    ["nodeAnnotations: { example.com/pass: hunter }", "hunter"],
    ["nodeAnnotations: { bgp/md5: hunter }", "hunter"],
    ["kubelet: { extraConfig: { encryptionKey: hunter } }", "hunter"],
    ["kubelet: { extraArgs: { basic: 'admin:hunter' } }", "hunter"],
    [`udev: { rules: ['ACTION=="add", ENV{LUKS_KEY}="hunter"'] }`, "hunter"],
    [`udev: { rules: ['RUN+="/bin/unlock --pass hunter"'] }`, "hunter"],
    [`udev: { rules: ['RUN+="/bin/curl -u admin:hunter"'] }`, "hunter"],
    ["logging: { destinations: [{ endpoint: 'tcp://logs.example/hunter2/in' }] }", "hunter"],
    ["nodeAnnotations: { notify: 'https://chat.example/hooks/hunter' }", "hunter"],
    ["nodeAnnotations: { notify: 'https://chat.example/Xq/k8vZ3nQ0Jw2m9XcT1yUe/rP' }", "Xq"],
  ])("redacts the short secret in %s", (line, secret) => {
    expect(redactYaml(`machine:\n  ${line}\n`)).not.toContain(secret);
  });

  it.each([
    "install: { extraKernelArgs: [iommu.passthrough=force, vconsole.keymap=de, cache.bypass=reads] }",
    "kubelet: { extraConfig: { topologyKey: zone, anonymous-auth: 'false', token-ttl: 3600 } }",
    `udev: { rules: ['SUBSYSTEM=="thunderbolt", ATTR{authorized}=="0", ENV{ID_INPUT_KEY}="1"'] }`,
    "nodeAnnotations: { a: 'https://github.com/onedr0p/external-secrets/releases/v1.2.3/v1alpha1-amd64.yaml' }",
  ])("shows %s", (line) => {
    expect(redactYaml(`machine:\n  ${line}\n`)).not.toContain("<secret");
  });
});

describe("redactor.plan()", () => {
  it("leaves revision, digest and schematic ids readable, in notes too", () => {
    const id = "ab".repeat(16) + "cd".repeat(16);
    const image = {
      liveVersion: "v1.11.5",
      desiredSchematic: id,
      upgrade: "schematic",
      reasons: [`to ${id}`],
    } as const;
    const note = { code: "a", severity: "info", message: `at ${revision}, schematic ${id}` } as const;
    const safe = createRedactor().plan(plan([unchangedNode("a", { image })], { notes: [note] }));
    expect(safe.notes[0]?.message).toBe(note.message);
    expect(safe.nodes[0]).toMatchObject({ image: { desiredSchematic: id, reasons: [`to ${id}`] } });
  });

  it("shows only a count for the node whose redaction fails", () => {
    const broken: NodeDiff = {
      kind: "changed",
      node: node("broken"),
      documents: [
        {
          id: {},
          kind: "changed",
          get desired(): never {
            throw new Error("the token is abcdef.0123456789abcdef");
          },
          changes: [
            { kind: "changed", path: ["a"] },
            { kind: "changed", path: ["b"] },
          ],
        },
      ],
      reboot: { kind: "none" },
      notes: [],
    };
    const safe = createRedactor().plan(plan([broken, unchangedNode("fine")]));
    expect(safe.nodes).toEqual([
      { kind: "withheld", name: "broken", changes: 2, notes: [] },
      expect.objectContaining({ kind: "unchanged", name: "fine" }),
    ]);
  });
});

describe("redactor.error()", () => {
  it("redacts a user error and hides a bug", () => {
    const redactor = createRedactor();
    redactor.learnValue("hunter2hunter2");
    const error = new UserError("got hunter2hunter2", { code: "timeout", location: { file: "a", line: 1 } });
    expect(redactor.error(error)).toEqual({
      kind: "user",
      code: "timeout",
      message: expect.stringMatching(/^got <secret>$/),
      location: { file: "a", line: 1 },
    });
    expect(redactor.error(new Error("hunter2hunter2"))).toEqual({ kind: "bug" });
  });
});

describe("redactor.allow()", () => {
  const pod = "rook-ceph-osd-7f9d8c6b5-x2x4z";

  it("keeps a random-looking name, also after its namespace", () => {
    const redactor = createRedactor();
    expect(redactor.text(`rook-ceph/${pod} on talos-w01`)).not.toContain(pod);
    redactor.allow(pod);
    expect(redactor.text(`rook-ceph/${pod} on talos-w01`)).toBe(`rook-ceph/${pod} on talos-w01`);
  });

  it("keeps a fingerprint with a slash in it", () => {
    const redactor = createRedactor();
    const fingerprint = "xA9a1t2dMxB0NJ0qH1pD/zqWgnYW8mJQ+1yKqtrZVR4=";
    redactor.allow(fingerprint);
    expect(redactor.text(fingerprint)).toBe(fingerprint);
  });

  it("still redacts a learned secret", () => {
    const redactor = createRedactor();
    redactor.learnValue(pod);
    redactor.allow(pod);
    expect(redactor.text(`rook-ceph/${pod}`)).not.toContain(pod);
  });
});

it.each([
  { name: "a random secret", secret: "k8vZ3nQ0Jw2m9XcT1yUe4rPb7LsD5fGh", containsRandomSecret: true },
  { name: "a secret that a person could guess", secret: "summer-2024", containsRandomSecret: false },
])("redactor.containsRandomSecret() is $containsRandomSecret for $name", ({ secret, containsRandomSecret }) => {
  const redactor = createRedactor();
  redactor.learnValue(secret);
  expect(redactor.containsRandomSecret(`+ a: ${secret}`)).toBe(containsRandomSecret);
});

describe("redactor.isClean()", () => {
  it.each([
    ["raw", "x hunter2&hunter3 y", false],
    ["wrapped in a diff", "+  hunter2&\n+  hunter3", false],
    ["as HTML", "hunter2&amp;hunter3", false],
    ["as an HTML entity", "hunter2&#38;hunter&#x33;", false],
    ["escaped for Markdown", "hunter2\\&hunter3", false],
    ["with a word joiner", "hunter2\u2060&hunter3", false],
    ["in base64", Buffer.from("user:hunter2&hunter3").toString("base64"), false],
    ["in hex", Buffer.from("hunter2&hunter3").toString("hex"), false],
    ["in a URL", "?a=hunter2%26hunter3", false],
    ["not at all", "hunter2 and hunter3", true],
  ])("detects a secret %s", (_, text, clean) => {
    const redactor = createRedactor();
    redactor.learnValue("hunter2&hunter3");
    expect(redactor.isClean(text)).toBe(clean);
  });

  it("ignores a secret that occurs only inside public text", () => {
    const redactor = createRedactor();
    redactor.learnValue("octo-owner");
    const except = ["https://github.com/octo-owner/home-ops"];
    expect(redactor.isClean("see https://github.com/octo-owner/home-ops/blob/x", { except })).toBe(true);
    expect(redactor.isClean("see https://github.com/octo-owner/home-ops: octo-owner", { except })).toBe(false);
    expect(redactor.isClean("see https://github.com/octo-owner/home-ops")).toBe(false);
  });

  it("detects the decoded form of a base64 value", () => {
    const redactor = createRedactor();
    redactor.learnValue(Buffer.from("user:correct-horse-battery").toString("base64"));
    expect(redactor.isClean("it was correct-horse-battery")).toBe(false);
  });
});

describe("redactor.text() of a text that it has seen before", () => {
  const text = "the word is summer2024";

  it("hides a secret that was learned since", () => {
    const redactor = createRedactor();
    expect(redactor.text(text)).toBe(text);

    redactor.learnValue("summer2024");
    expect(redactor.text(text)).toBe("the word is <secret>");
  });

  it("shows a value that has become visible since", () => {
    const redactor = createRedactor();
    redactor.learnValue("summer2024");
    expect(redactor.text(text)).toBe("the word is <secret>");

    redactor.addVisible(["summer2024"]);
    expect(redactor.text(text)).toBe(text);
  });

  it("shows a token that was allowed since", () => {
    const token = "q7Zk2Lw9Xv4Bn8Rt1Ym6Pd3Hs5Jf0GcA";
    const redactor = createRedactor();
    expect(redactor.text(token)).toBe("<secret>");

    redactor.allow(token);
    expect(redactor.text(token)).toBe(token);
  });
});
