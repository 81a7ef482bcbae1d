/** The section "Grants access", in live and offline plans. */
import { describe, expect, test } from "vitest";
import { chooseCluster } from "../../src/desired/cluster/choose-cluster.ts";
import type { RepositoryFiles } from "../../src/desired/cluster/repository-files.ts";
import type { SecretStore } from "../../src/desired/secrets/secret-store.ts";
import { readSettings } from "../../src/desired/settings/read-settings.ts";
import { grantRules } from "../../src/diff/dangers/find-grants.ts";
import { compareFile } from "../../src/diff/files/compare-file.ts";
import type { LiveNodes } from "../../src/diff/live-nodes.ts";
import type { SafePlan } from "../../src/diff/redaction/redacted.ts";
import { type PlanRequest, planChanges } from "../../src/plan/plan-changes.ts";
import { collectNotes } from "../../src/report/plan/plan-facts.ts";
import { renderComment } from "../../src/report/plan/render-comment.ts";
import { renderTerminal } from "../../src/report/plan/render-terminal.ts";
import { resultJson } from "../../src/report/plan/result-json.ts";
import { encodeMachineConfig } from "../../src/talos/tree/machine-config.ts";
import { memoryFiles } from "../support/memory-files.ts";

type Files = Readonly<Record<string, string>>;

const caKey = btoa("-----BEGIN KEY----- of the Talos CA");
const values: Files = {
  "ak://talos/CA_KEY": caKey,
  "ak://talos/TOKEN": "abcdef.0123456789abcdef",
  "ak://talos/PASSWORD": "correct-horse-battery",
  "ak://talos/REGISTRY": "registry.corp.example",
  "ak://item-4711": caKey,
};

const settings = {
  config: { base: "{role}.yaml", patches: ["patch.yaml", "{node}.yaml"] },
  nodes: { m1: { role: "controlplane", address: "192.0.2.1" }, w1: { role: "worker", address: "192.0.2.2" } },
  operations: { mayBeOff: ["w1"] },
};

const config = (type: string, more = "") => `version: v1alpha1
machine:
  type: ${type}
  token: ak://talos/TOKEN
${more}cluster:
  controlPlane: { endpoint: "https://192.0.2.10:6443" }
`;
const repository: Files = {
  "controlplane.yaml": config("controlplane", "  ca: { key: ak://talos/CA_KEY }\n"),
  "worker.yaml": config("worker"),
  ...Object.fromEntries(["patch.yaml", "m1.yaml", "w1.yaml"].map((file) => [file, "machine: {}"])),
};

/** A SOPS file of these tests is its one value. */
function openStores(head: RepositoryFiles): readonly SecretStore[] {
  const read: SecretStore["read"] = (references, { files = head }) =>
    Promise.all(
      references.map(async ({ text, path }) => {
        const value = values[text] ?? (await files.read(path.replace(/#.*/, ""))) ?? "some other value";
        return { kind: "found", value } as const;
      }),
    );
  return ["ak", "ref+sops"].map((scheme) => ({ scheme, read }));
}

const signal = new AbortController().signal;

async function plan(files: RepositoryFiles, request: Partial<PlanRequest>, liveNodes?: LiveNodes) {
  const text = JSON.stringify({ clusters: { main: settings } });
  const cluster = chooseCluster(await readSettings(memoryFiles({ ".github/talos-chatops.yaml": text }), {}), {});
  const openAccess = liveNodes && (async () => ({ liveNodes, stores: openStores(files), close: () => undefined }));
  return planChanges({ cluster, files, selectors: ["all"], command: "diff", ...request }, { openAccess }, { signal });
}

/** Returns nodes that run these files. */
async function running(files: RepositoryFiles, off?: string): Promise<LiveNodes> {
  const silent = { kind: "problem", problem: { kind: "unreachable", message: "off" } } as const;
  const { configs } = await plan(files, {}, { read: async () => silent });
  const facts = { version: "v1.13.8", platform: "metal", extensions: [], secureBoot: false };
  return {
    async read({ name }) {
      const desired = configs.find((node) => node.name === name)?.desired;
      if (desired?.config === undefined || name === off) return silent;
      const config = Buffer.from(encodeMachineConfig(desired.config, { secrets: "reveal" }));
      return { kind: "read", live: { ...facts, hostname: name, config } };
    },
  };
}

const modes = ["pull request", "merged", "offline"] as const;

async function diff(mode: (typeof modes)[number], inHead: Files, inBase: Files = {}, { off = "", only = "all" } = {}) {
  const [base, head] = [
    memoryFiles({ ...repository, ...inBase }),
    memoryFiles({ ...repository, ...inBase, ...inHead }),
  ];
  if (mode === "offline") return (await plan(head, { base })).safe;

  const proposal = mode === "pull request" ? { defaultBranch: base, marksPending: true } : {};
  return (await plan(head, { ...proposal, selectors: [only] }, await running(base, off))).safe;
}

function grantsOf(safe: SafePlan): readonly string[] {
  expect(safe.nodes.filter(({ kind }) => kind === "invalid")).toEqual([]);
  return collectNotes(safe).flatMap(({ note }) => (note.code === "grants_access" ? note.message : []));
}

const at = (path: string, value: string) => path.split(".").reduceRight((inner, key) => `{${key}: ${inner}}`, value);
const kind = (name: string, fields: string) => `{apiVersion: v1alpha1, kind: ${name}, ${fields}}`;
const patch = (text = "") => ({ "patch.yaml": text || "machine: {}" });
const file = (path: string, content: string) =>
  at("machine.files", `[{op: create, path: ${path}, content: "${content}"}]`);
const apiAccess = (namespaces: string) =>
  at("machine.features.kubernetesTalosAPIAccess", `{enabled: true, allowedKubernetesNamespaces: [${namespaces}]}`);
const manifests = (...urls: string[]) => at("cluster.extraManifests", JSON.stringify(urls));
const password = (reference: string) => at("machine.registries.config.mirror.auth.password", `"${reference}"`);
const annotation = (text: string) => at("machine.nodeAnnotations.note", `"${text}"`);
const kubelet = (image: string) => at("machine.kubelet.image", `"${image}"`);
const installer = (image: string) => at("machine.install.image", `"${image}"`);
const kernel = (argument: string) => at("machine.install.extraKernelArgs", `["${argument}"]`);

const granting: readonly (readonly [line: string, head: string, base?: string])[] = [
  ["A key of the cluster outside its field: `ak://talos/CA_KEY`", password("ak://talos/CA_KEY")],
  ["A key of the cluster outside its field: `ak://talos/TOKEN`", annotation("https://a.example/?t=ak://talos/TOKEN")],
  ["A key of the cluster outside its field: `ak://talos`", annotation("ak://talos")],
  ["A key of the cluster outside its field: `ak:///talos//CA_KEY`", annotation("ak:///talos//CA_KEY")],
  ["A key of the cluster", annotation("b.example ak://talos/TOKEN"), annotation("a.example ak://talos/TOKEN")],
  [
    "A secret in a new place: `ak://talos/PASSWORD` in `machine.registries.config.mirror.auth.password`",
    password("ak://talos/PASSWORD"),
  ],
  ["A secret in a new place", annotation("ak://talos/PASSWORD"), annotation("plain")],
  [
    "An installer from another host: `factory.talos.dev.example`",
    installer("factory.talos.dev.example/installer:v1.13.8"),
  ],
  ["An installer from another host: `ghcr.io/carol`", installer("ghcr.io/carol/installer:v1.13.8")],
  [
    "Remote control through a kernel argument: `siderolink.api=omni.example`",
    kernel("quiet siderolink.api=https://omni.example?jointoken=a"),
  ],
  ["Remote control through a kernel argument: `talos.config.inline`", kernel("talos.config.inline=KLUv")],
  [
    "Remote control through a kernel argument: `ds=nocloud-net;s=a.example`",
    kernel("ds=nocloud-net;s=http://a.example/"),
  ],
  [
    "A kernel argument that sends logs: `talos.logging.kernel=a.example:5`",
    kernel("talos.logging.kernel=tcp://a.example:5/"),
  ],
  [
    "Remote control through SideroLink: `omni.example`",
    kind("SideroLinkConfig", 'apiUrl: "https://omni.example/?a=b"'),
  ],
  ["A new host for images: `a.example` in `machine.kubelet.image`", kubelet("a.example/kubelet:v1.35.2")],
  ["A new host for images: `docker.io/carol`", at("cluster.etcd.image", "carol/etcd:v3.6.0")],
  ["A new host for images: `a.example`", kind("KubeCoreDNSConfig", "image: a.example/coredns:v1")],
  [
    "A new registry mirror: `a.example`",
    at("machine.registries.mirrors.x.endpoints", '["https://b.example@a.example"]'),
  ],
  ["A new registry mirror", kind("RegistryMirrorConfig", 'name: x, endpoints: [{url: "https://a.example"}]')],
  [
    "A new or changed URL of a manifest: `github.com/cilium` in `cluster.extraManifests[1]`",
    manifests("https://github.com/cilium/a", "https://github.com/cilium/fork"),
    manifests("https://github.com/cilium/a"),
  ],
  ["A new host for logs: `a.example:514`", kind("KmsgLogConfig", 'name: a, url: "tcp://a.example:514"')],
  [
    "A new trusted root in `TrustedRootsConfig corp certificates`",
    kind("TrustedRootsConfig", "name: corp, certificates: a"),
  ],
  ["A new trusted root in `machine.files[0]`", file("/var/../etc/ssl/certs/ca-certificates", "a")],
  ["A registry without a certificate check", at("machine.registries.config.a.tls.insecureSkipVerify", "true")],
  ["A registry without a certificate check", kind("RegistryTLSConfig", "name: a, insecureSkipVerify: true")],
  ["A new way to log in to Kubernetes", at("cluster.apiServer.extraArgs.oidc-issuer-url", "https://a.example")],
  ["New access to the Talos API: `default`", apiAccess("kube-system, default"), apiAccess("kube-system")],
  ["The Talos API checks no roles", at("machine.features.rbac", "false"), at("machine.features.rbac", "true")],
  [
    "A new or changed manifest: `a`",
    at("cluster.inlineManifests", "[{name: a, contents: new}]"),
    at("cluster.inlineManifests", "[{name: a, contents: old}]"),
  ],
  ["A new or changed static pod: `a`", at("machine.pods", "[{metadata: {name: a}}]")],
  ["A new or changed static pod: `/etc/kubernetes/manifests/a`", file("/etc/kubernetes/manifests/a", "a")],
];

const ordinary: readonly (readonly [head: string, base: string])[] = [
  [annotation("plain"), ""],
  [kubelet("ghcr.io/siderolabs/kubelet:v1.35.2"), ""],
  [kubelet("a.example/kubelet:v1.35.3"), kubelet("a.example/kubelet:v1.35.2")],
  [kubelet("ak://talos/REGISTRY:v1.35.3"), kubelet("ak://talos/REGISTRY:v1.35.2")],
  [installer("a.example/installer:v1.13.9"), installer("a.example/installer:v1.13.8")],
  [manifests("https://a.example/1"), manifests("https://a.example/1", "https://a.example/2")],
  [kernel("talos.config=none"), ""],
  [file("/var/a", "new ak://talos/PASSWORD"), file("/var/a", "old ak://talos/PASSWORD")],
  [apiAccess("kube-system"), apiAccess("kube-system, default")],
  ["", at("machine.pods", "[{metadata: {name: a}}]")],
];

describe.each(modes)("a plan (%s)", (mode) => {
  test.each(granting.map(([line, head, base]) => ({ line, head, base })))(
    "says: $line",
    async ({ line, head, base }) => {
      expect(grantsOf(await diff(mode, patch(head), patch(base)))).toEqual([expect.stringContaining(line)]);
    },
  );

  test.each(ordinary)("lists no grant for %s", async (head, base) => {
    expect(grantsOf(await diff(mode, patch(head), patch(base)))).toEqual([]);
  });

  test.each([annotation("ak://talos/CA_KEY"), at("cluster.etcd.ca.key", "ak://talos/CA_KEY")])(
    "finds the CA key in a worker's config: %s",
    async (text) => {
      const safe = await diff(mode, { "w1.yaml": text }, {}, { only: "w1" });
      expect(grantsOf(safe)).toEqual([expect.stringContaining("A key of the cluster")]);
    },
  );

  test("finds a key whose own field gets another reference at the same time", async () => {
    const head = {
      "controlplane.yaml": config("controlplane", "  ca: { key: ak://item-4711 }\n"),
      "w1.yaml": annotation("ak://talos/CA_KEY"),
    };
    expect(grantsOf(await diff(mode, head))).toEqual([expect.stringContaining("A key of the cluster")]);
  });

  test.each(["certs%3Aos/key", "certs/os/key#/../../../other", "%43erts/0/os/key"])(
    "finds a key in a copy of its SOPS file, as %s",
    async (pointer) => {
      const base = {
        "controlplane.yaml": config("controlplane", '  ca: { key: "ref+sops://secrets#/certs/os/key" }\n'),
        secrets: caKey,
      };
      const head = { copy: caKey, "w1.yaml": annotation(`ref+sops://copy#/${pointer}`) };
      expect(grantsOf(await diff(mode, head, base))).toEqual([expect.stringContaining("A key of the cluster")]);
    },
  );
});

test("the cases cover every rule", () => {
  const tested = [...granting.map(([line]) => line), "A config in the image"];
  expect(grantRules.filter(({ change }) => !tested.some((line) => line.includes(change)))).toEqual([]);
});

describe("a live plan", () => {
  test.each([
    { reference: "ak://item-4711", only: "all" },
    { reference: "ak://item-4711|b64dec", only: "all" },
    { reference: "ak://item-4711", only: "w1" },
  ])("finds a key under another name of its store: $reference for $only", async ({ reference, only }) => {
    const safe = await diff("pull request", patch(annotation(reference)), {}, { only });
    expect(grantsOf(safe)).toEqual([expect.stringContaining("A key of the cluster")]);
  });

  test.each([
    {
      name: "a key in a SOPS file",
      secret: caKey,
      head: (guess: string) => ({ guess, ...patch(annotation("ref+sops://guess#/a")) }),
    },
    {
      name: "a part of a live value",
      secret: "horse",
      head: (guess: string) => ({ guess, ...patch(password("ref+sops://guess#/a")) }),
    },
    {
      name: "a secret as a host",
      secret: "correct-horse-battery",
      head: (guess: string) => patch(manifests(`https://${guess}/a`)),
    },
  ])("says the same for a right and a wrong guess at $name", async ({ secret, head }) => {
    const linesFor = async (guess: string) => {
      const safe = await diff("pull request", head(guess), patch(password("ak://talos/PASSWORD")));
      return grantsOf(safe).map((line) => line.replace(guess, "GUESS"));
    };
    expect(await linesFor(secret)).toEqual(await linesFor(`x${secret.slice(1)}`));
  });

  test("doesn't tell whether a secret before a host has a slash", async () => {
    const mirror = (url: string) => patch(at("machine.registries.mirrors.x.endpoints", `["${url}"]`));
    const linesFor = async (login: string) =>
      grantsOf(
        await diff(
          "pull request",
          { login, ...mirror("https://ref+sops://login#/a+@a.example") },
          mirror("https://a.example"),
        ),
      );
    expect(await linesFor("plain")).toEqual(await linesFor("b.example/"));
  });

  test.each([
    { user: "w1.yaml", code: "changes_unseen" },
    { user: "patch.yaml", code: "node_covered" },
  ])("notes $code for a worker that is off if the SOPS file of $user is replaced", async ({ user, code }) => {
    const base = { [user]: file("/var/a", "ref+sops://value#/a"), value: "the old content" };
    const { nodes } = await diff("pull request", { value: "the new content" }, base, { off: "w1" });
    expect(nodes[1]?.notes.map((note) => note.code)).toContain(code);
  });

  test("shows the grants first, once for all nodes", async () => {
    const head = { ...patch(password("ak://talos/CA_KEY")), "w1.yaml": kubelet("a.example/kubelet:v1.35.2") };
    const safe = await diff("pull request", head);

    expect(renderComment(safe, {})[0]?.split("\n").slice(2, 7)).toEqual([
      "> [!WARNING]",
      "> **Grants access**",
      ">",
      expect.stringMatching(/^> - A key of the cluster .* \(all 2 nodes · .*patch.yaml.*\)\. Needs `--allow access`/),
      expect.stringMatching(/^> - A new host for images: `a.example` in `machine.kubelet.image` \(`w1` · .*\)$/),
    ]);
    expect(renderTerminal(safe, { color: false, width: 200 })).toMatch(/^main: .*\n\nGrants access:\n {2}- A key/);
    expect(resultJson(safe).nodes[0]?.notes).toContainEqual(expect.objectContaining({ code: "grants_access" }));
  });
});

test.each([
  { line: "A new host for images", text: kubelet("a.example/{{ name }}:v1.35.2") },
  { line: "A new or changed static pod", text: "[{op: add, path: /machine/pods/-, value: {metadata: {name: a}}}]" },
  { line: "`talos.config=a.example`", text: "customization:\n  extraKernelArgs: [talos.config=https://a.example/a]" },
  { line: "A config in the image", text: "customization:\n  extraKernelArgs: []\n  embeddedMachineConfiguration: a" },
])("compareFile() says: $line", async ({ line, text }) => {
  const { notes } = await compareFile({ head: { path: "talos/a.yaml", text, kind: undefined } });
  expect(notes).toContainEqual(
    expect.objectContaining({ code: "grants_access", message: expect.stringContaining(line) }),
  );
});
