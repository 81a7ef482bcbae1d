import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { RepositoryFiles } from "../../src/desired/cluster/repository-files.ts";
import { pairClusters } from "../../src/desired/settings/pair-clusters.ts";
import { readSettings } from "../../src/desired/settings/read-settings.ts";
import { planChanges } from "../../src/plan/plan-changes.ts";
import { checkRunOutput } from "../../src/report/plan/check-run-output.ts";
import { renderComment, renderSummary } from "../../src/report/plan/render-comment.ts";
import { renderTerminal } from "../../src/report/plan/render-terminal.ts";
import { resultJson } from "../../src/report/plan/result-json.ts";
import { UserError } from "../../src/shared/errors.ts";
import { memoryFiles } from "../support/memory-files.ts";

type Texts = Readonly<Record<string, string>>;

const { signal } = new AbortController();
const sysctl = (value: string) => `machine:\n  sysctls:\n    vm.swappiness: "${value}"\n`;
const topf = (address: string) => `clusterName: garden
clusterEndpoint: https://192.0.2.10:6443
talosVersion: v1.13.4
kubernetesVersion: v1.35.2
nodes:
  - { host: fig, ip: ${address}, role: control-plane }
`;
const garden = { config: { topf: "garden/topf.yaml" } };
const repository: Texts = {
  "talos-chatops.yaml": JSON.stringify({ clusters: { garden } }),
  "garden/topf.yaml": topf("192.0.2.11"),
  "garden/all/disk.yaml": "machine:\n  install:\n    disk: /dev/vda\n",
};

/** As on GitHub, a file over 1 MiB can't be read. */
function filesWith(texts: Texts): RepositoryFiles {
  const files = memoryFiles({ ...repository, ...texts });
  const tooLarge = new UserError("The file is too large", { code: "file_too_large" });
  return {
    ...files,
    read: (path) => ((texts[path]?.length ?? 0) > 2 ** 20 ? Promise.reject(tooLarge) : files.read(path)),
  };
}

async function diff(before: Texts, after: Texts) {
  const [base, files] = [filesWith(before), filesWith(after)];
  const [cluster] = (await readSettings(files, { path: "talos-chatops.yaml", signal })).clusters;
  if (cluster === undefined) throw new Error("no cluster");

  const { safe } = await planChanges({ cluster, files, base, selectors: ["all"], command: "diff all" }, {}, { signal });
  const check = checkRunOutput(safe, {});
  const comments = renderComment(safe, {});
  const terminal = renderTerminal(safe, { color: false, width: 200 });
  const json = resultJson(safe);
  const everything = JSON.stringify([check, comments, renderSummary(safe, {}), terminal, json]);
  return { check, comments, terminal, json, everything };
}

const edit = (path: string, before: string, after: string) => diff({ [path]: before }, { [path]: after });
const changedLines = (terminal: string) => terminal.split("\n").filter((line) => /^[-+](?!--)/.test(line));
const encrypted = (data: string) => `ENC[AES256_GCM,data:${data},iv:aXY=,tag:dGFn,type:str]`;
const sops = (a: string, b: string) =>
  `one: ${encrypted(a)}\ntwo: ${encrypted(b)}\nsops:\n  mac: ${encrypted(a + b)}\n  version: 3.9.0\n`;

describe("an offline plan", () => {
  test("shows a patch that no node reads in every format, and stays green", async () => {
    const { check, comments, terminal, json, everything } = await edit("extra/a.yaml", sysctl("10"), sysctl("20"));

    expect(check).toMatchObject({ conclusion: "success", title: "1 file changes" });
    for (const text of [comments.join(""), check.summary + check.text, terminal]) {
      expect(text).toContain("doesn't show which nodes are affected");
      expect(text).toContain('-vm.swappiness: "10"\n+vm.swappiness: "20"');
    }
    expect(json).toMatchObject({
      changed: true,
      files: [{ path: "extra/a.yaml", changes: [{ kind: "changed", path: 'machine.sysctls."vm.swappiness"' }] }],
    });
    expect(everything).not.toContain("no changes");
  });

  test.each([
    ["a patch that a node reads", "garden/all/a.yaml", sysctl("10"), sysctl("20"), "1 of 1 node changes"],
    ["a comment in a patch that a node reads", "garden/all/a.yaml", sysctl("1"), `# a\n${sysctl("1")}`, "no changes"],
    ["a Kubernetes manifest", "apps/a.yaml", "apiVersion: v1\nkind: A\n", "apiVersion: v1\nkind: B\n", "no changes"],
  ])("lists no file for %s", async (_, path, before, after, title) => {
    const { check, json } = await edit(path, before, after);
    expect([check.title, json.files]).toEqual([title, undefined]);
  });

  test.each([
    ["Talos", "a.yaml", "- op: add\n  path: /machine/install/image\n  value: ghcr.io/siderolabs/installer:vX\n"],
    ["Talos", "talconfig.yaml", "clusterName: meadow\ntalosVersion: vX\n"],
    ["Kubernetes", "talconfig.yaml", "clusterName: meadow\nkubernetesVersion: X\n"],
    ["Kubernetes", "a.yaml", "machine:\n  kubelet:\n    image: ghcr.io/siderolabs/kubelet:vX\n"],
  ])("names the file to change, and no upgrade, for a new version of %s in an unread %s", async (_, name, text) => {
    const [before, after] = [text.replace("X", "1.30.4"), text.replace("X", "1.30.5")];
    const { check, terminal, everything } = await edit(`extra/${name}`, before, after);

    expect(check.title).toBe("1 file not evaluated");
    expect(terminal).toContain("set 1.30.5 in garden/topf.yaml too");
    expect(everything).not.toMatch(/nodes? reboot/);
  });

  test.each([
    ["another image", "patch.yaml", "cluster:\n  coreDNS:\n    image: example.com/coredns:vX\n"],
    ["an installer with tags of its own", "patch.yaml", "machine:\n  install:\n    image: example.com/own:vX\n"],
    ["a secret file", "secret.yaml", "machine:\n  install:\n    image: ghcr.io/siderolabs/installer:vX\n"],
  ])("names no version for %s", async (_, name, text) => {
    const { check } = await edit(`extra/${name}`, text.replace("X", "1.9.4"), text.replace("X", "1.9.5"));
    expect(check.title).toBe("1 file changes");
  });

  test("names a new address, although it is in no config", async () => {
    const { terminal } = await edit("garden/topf.yaml", topf("192.0.2.11"), topf("192.0.2.12"));
    expect(terminal).toContain("The address of fig changes from 192.0.2.11 to 192.0.2.12");
  });

  test("shows the files of a node that can't be built, and its error once", async () => {
    const { check, json } = await diff({}, { "garden/all/a.yaml": sysctl("1"), "garden/all/b.yaml": "machine: [\n" });

    expect(check.conclusion).toBe("failure");
    expect(json.files).toMatchObject([
      { path: "garden/all/a.yaml", content: "fields" },
      { path: "garden/all/b.yaml", content: "lines", notes: [] },
    ]);
  });

  test("leaves a file to the cluster that is nearer", async () => {
    const clusters = { garden, orchard: { config: { topf: "orchard/topf.yaml" } } };
    const both = { "talos-chatops.yaml": JSON.stringify({ clusters }), "orchard/topf.yaml": topf("::1") };
    const { json } = await diff(both, { ...both, "orchard/all/a.yaml": sysctl("1"), "shared/a.yaml": sysctl("2") });

    expect(json.files?.map(({ path }) => path)).toEqual(["shared/a.yaml"]);
  });

  test("tells added, removed and renamed files apart", async () => {
    const before = { "x/gone.yaml": sysctl("1"), "x/old.yaml": sysctl("2"), "x/edited.yaml": sysctl("3") };
    const after = {
      "x/fresh.yaml": "cluster:\n  proxy: {}\n",
      "x/new.yaml": sysctl("2"),
      "y/edited.yaml.j2": sysctl("5"),
    };
    const { terminal } = await diff(before, after);

    expect(terminal.match(/^[xy]\/.*/gm)?.sort()).toEqual([
      "x/fresh.yaml · added",
      "x/gone.yaml · removed",
      "x/new.yaml · renamed from x/old.yaml",
      "y/edited.yaml.j2 · renamed from x/edited.yaml, 1 change",
    ]);
  });

  test("names a patch that is too large to read", async () => {
    const { check } = await edit(
      "infra/patches/apps.yaml",
      sysctl("1"),
      `${sysctl("1")}# ${"a".repeat(1024 * 1024)}\n`,
    );

    expect(check.title).toBe("1 file changes");
  });

  test("keeps a huge file within the size of comments", async () => {
    const labels = Array.from(
      { length: 1200 },
      (_, index) => `    example.org/label-${index}: ${"word ".repeat(50)}end\n`,
    );
    const { comments, check } = await diff({}, { "x/a.yaml": `machine:\n  nodeLabels:\n${labels.join("")}` });

    expect(comments).toHaveLength(4);
    expect(Math.max(...[...comments, check.text].map(({ length }) => length))).toBeLessThan(65_536);
  });
});

describe("an offline plan without settings", () => {
  async function plansOf(before: Texts, after: Texts) {
    const [base, head] = [memoryFiles(before), memoryFiles({ ...before, ...after })];
    const selectors = ["all"];
    const pairs = await pairClusters({ base, head }, { selectors, signal });
    const requests = pairs.map((pair) => ({ ...pair, files: head, base, selectors, command: "diff all" }));
    return Promise.all(requests.map(async (request) => resultJson((await planChanges(request, {}, { signal })).safe)));
  }

  test("is only the files if the layout is unknown", async () => {
    expect(await plansOf({ "a.yaml": sysctl("1") }, { "a.yaml": sysctl("2") })).toMatchObject([
      { headline: "1 file changes", changed: true, nodes: [], files: [{ path: "a.yaml" }] },
    ]);
  });

  test("confirms that an edit in a branch that no node takes has no effect", async () => {
    const branch = (value: string) => `{{ if eq .Node.Host "pear" }}\n${sysctl(value)}{{ end }}\n`;
    const before = { "topf.yaml": topf("192.0.2.11"), "all/a.yaml.tpl": branch("1"), "all/b.yaml": sysctl("3") };

    expect(await plansOf(before, { "all/a.yaml.tpl": branch("2") })).toMatchObject([{ headline: "no changes" }]);
  });

  test("shows an edit in a branch that an unknown value decides, also if another file changes the nodes", async () => {
    const branch = (value: string) => `{{ if eq (env "SITE") "attic" }}\n${sysctl(value)}{{ end }}\n`;
    const before = { "topf.yaml": topf("192.0.2.11"), "all/a.yaml.tpl": branch("1"), "all/b.yaml": sysctl("3") };

    const [plan] = await plansOf(before, { "all/a.yaml.tpl": branch("2"), "all/b.yaml": sysctl("4") });
    expect(plan?.files?.map(({ path }) => path)).toContain("all/a.yaml.tpl");
  });

  test("names a script that builds configs in an unknown way, and shows its variables", async () => {
    const texts = (value: string) => ({
      "talos/build.sh": `for n in $(list-${value}); do fetch $n | talosctl apply-config -f -; done\n`,
      "talos/versions.env": `export TALOS="v1.13.${value}"\n`,
      "tools/lint.sh": `lint ${value}\n`,
    });

    expect((await plansOf(texts("1"), texts("2")))[0]?.files).toMatchObject([
      { path: "talos/build.sh", content: "unevaluated" },
      { path: "talos/versions.env", content: "version" },
    ]);
  });

  test("lists a file for the nearer of two clusters", async () => {
    const before = { "a/topf.yaml": topf("192.0.2.11"), "b/topf.yaml": topf("192.0.2.12").replace("garden", "yard") };
    const plans = await plansOf(before, { "b/unused.yaml": sysctl("1") });

    expect(plans.map(({ headline }) => headline)).toEqual(["no changes", "1 file changes"]);
  });
});

describe("the diff of a file", () => {
  // Each text has OLD in the base, and NEW in the head.
  test.each([
    [
      "a.yaml.j2",
      "machine:\n{% if a %}\n  type: {{ b }}\n{% else %}\n  type: @\n{% endif %}\n",
      "init",
      "worker",
      "type (2): @",
    ],
    ["a.yaml.j2", '{% if role == "@" %}\nmachine: {}\n{% endif %}\n', "init", "worker", `- '{% if role == "@" %}'`],
    ["a.yaml.tpl", "machine:\n  {{- with .A }}\n  type: x{{ .@ }}\n  {{- end }}\n", "A", "B", "type: x{{ .@ }}"],
    ["a.tftpl", "machine:\n%{ if a ~}\n  type: $\u007b@}\n%{ endif ~}\n", "a", "b", "type: $\u007b@}"],
    [
      "a.json",
      '[{"op":"add","path":"/machine/install/disk","value":"/dev/@"}]',
      "sda",
      "sdb",
      "add /machine/install/disk: /dev/@",
    ],
    ["a.yaml", "machine: {}\n---\napiVersion: v1alpha1\nkind: HostnameConfig\nhostname: @\n", "a", "b", "hostname: @"],
    ["a.yaml", "machine:\n  install:\n    wipe: @\n", "true", "false", "wipe: @"],
    [
      "a.yaml",
      "customization:\n  systemExtensions:\n    officialExtensions:\n      - siderolabs/@\n",
      "a",
      "b",
      "- siderolabs/@",
    ],
    [
      "a.yaml",
      "cluster:\n  inlineManifests:\n    - name: a\n      contents: |\n        name: @\n",
      "view",
      "admin",
      "name: @",
    ],
    ["a.yaml", "machine:\n  pods:\n    - spec:\n        command: @\n", "sleep", "reboot", "command: @"],
    ["a.yaml", "apiVersion: v1alpha1\nkind: FutureConfig\nphrase: @\n", "plum", "pear", "phrase: @"],
    ["a.yaml.j2", '{% set zone = "@" %}\nmachine: {}\n', "attic", "cellar", `- '{% set zone = "@" %}'`],
    ["talenv.yaml", "installDisk: @\n", "/dev/sda", "/dev/sdb", "installDisk: @"],
    ["talconfig.yaml", "patches:\n  - |\n    machine:\n      type: @\n", "init", "worker", "type: @"],
  ])("shows the field that changes in %s: %j", async (name, text, old, now, line) => {
    const { terminal, check } = await edit(`x/${name}`, text.replace("@", old), text.replace("@", now));

    expect(changedLines(terminal)).toEqual([`-${line.replace("@", old)}`, `+${line.replace("@", now)}`]);
    expect(check.conclusion).toBe("success");
  });

  const [open, close, time] = ["{% if a %}\n", "{% endif %}\n", "  time: {}\n"];
  test.each([
    ["a.yaml", sysctl("1"), `# why\n${sysctl("1")}`, "Only comments or formatting differ", "success"],
    ["talenv.sops.yaml", sops("AAAA", "BBBB"), sops("CCCC", "DDDD"), "secrets were re-encrypted", "success"],
    ["talenv.sops.yaml", sops("AAAA", "BBBB"), sops("AAAA", "DDDD"), "-two: <old secret>\n+two: <secret>", "success"],
    ["a.yaml.j2", `machine:\n${open}${time}${close}`, `machine:\n${open}${close}${time}`, "+1 −1 lines", "neutral"],
    ["a.yaml.j2", "machine:\n  a: {{ b }}\n c\n", "machine:\n  a: {{ d }}\n c\n", "+1 −1 lines", "neutral"],
    [
      "main.tf",
      'data "talos_machine_configuration" "a" {\n}\n',
      'data "talos_machine_configuration" "b" {\n}\n',
      "an input of Terraform, not evaluated",
      "neutral",
    ],
  ])("describes %s with %j", async (name, before, after, words, conclusion) => {
    const { terminal, check } = await edit(`x/${name}`, before, after);

    expect(terminal).toContain(words);
    expect(check.conclusion).toBe(conclusion);
  });

  test.each([
    ["new broken YAML", sysctl("1"), "machine:\n  a: [\n", "failure"],
    ["a new repeated key", sysctl("1"), `${sysctl("1")}  sysctls: {}\n`, "failure"],
    ["a new misspelt key", sysctl("1"), "machine:\n  sysctl: {}\n", "failure"],
    ["a new wrong type", sysctl("1"), "machine:\n  certSANs: a\n", "failure"],
    ["YAML that was broken", "machine:\n  a: [\n", "machine:\n  b: [\n", "neutral"],
    ["a key that was misspelt", "machine:\n  sysctl: {}\n", "machine:\n  sysctl: {}\n  type: worker\n", "success"],
    ["a key that a newer Talos may have", sysctl("1"), "machine:\n  quantumLink: {}\n", "success"],
    ["a deletion", sysctl("1"), "machine:\n  certSANs:\n    $patch: delete\n", "success"],
    ["an escaped deletion", sysctl("1"), "machine:\n  certSANs:\n    $$patch: delete\n", "success"],
    ["a blank that a script fills", sysctl("1"), "machine:\n  type: NODE_TYPE\n", "success"],
    ["a shell variable", sysctl("1"), "machine:\n  certSANs: $NAMES\n", "success"],
    ["a blank that isn't YAML", sysctl("1"), "machine:\n  type: @TYPE@\n", "neutral"],
    ["a tag that we don't know", sysctl("1"), "machine:\n  type: !env TYPE\n", "neutral"],
  ])("with %s concludes the check", async (_, before, after, conclusion) => {
    expect((await edit("x/a.yaml", before, after)).check.conclusion).toBe(conclusion);
  });
});

describe("no secret survives in the diff of a file", () => {
  // Plain words, so that no rule for random text can catch them.
  const word = fc.stringMatching(/^[g-z]{8}$/).map((text) => `qx${text}`);

  test.each([
    ["controlplane.yaml", "machine:\n  token: @\n  ca:\n    key: @\ncluster:\n  secret: @\n"],
    ["a.yaml", "machine:\n  install: {}\n---\napiVersion: v1\nkind: Secret\nstringData:\n  cluster: @\n"],
    [
      "a.yaml",
      "machine:\n  install: {}\n---\napiVersion: v1\nkind: Secret\nstringData:\n  a: { apiVersion: v1, kind: Other, name: @ }\n",
    ],
    ["a.yaml", "machine:\n  install: {}\n---\napiVersion: v1\nkind: Secret\nstringData:\n  name: @\n"],
    ["a.yaml", "machine:\n  token: [@\n"],
    [
      "a.yaml",
      "- { op: add, path: /machine/token, value: @ }\n- { op: add, path: /machine, value: { ca: { key: @ } } }\n",
    ],
    ["a.yaml.j2", '{% set password = "@" %}\nmachine: {}\n'],
    ["talenv.yaml", "WIFI_PASSWORD: @\n"],
    ["a.yaml", "- { op: put, path: /machine/token, value: @ }\n"],
    ["a.yaml.j2", 'machine:\n{% if a %}\n  token: @\n{% else %}\n  token: {{ a or "@" }}\n{% endif %}\n'],
    ["a.yaml.j2", "machine:\n  network:\n    hostname: a\n{% set b %}\n      @\n{% endset %}\n"],
    ["a.yaml.j2", "machine:\n  type: {{ a }\n  token: @ }}\n"],
    ["a.yaml", "machine:\n  registries:\n    config:\n      a: { auth: { username: a, password:@ } }\n"],
    ["a.yaml", "machine: { token: a,@ }\n"],
    ["bundle.yaml", "cluster:\n  id: @\ntrustdinfo:\n  token: @\ncerts:\n  os:\n    name: @\n"],
    ["talosconfig", "context: a\ncontexts:\n  a:\n    endpoints: []\n    key: @\n"],
    ["talenv.sops.yaml", "host: @.example.org\n"],
    [
      "talconfig.yaml",
      "patches:\n  - |\n    machine:\n      token: @\nextensionServices:\n  - environment: [A_TOKEN=@]\n",
    ],
    ["schematic.yaml", "customization:\n  extraKernelArgs: [a.token=@]\n"],
    ["main.tf", 'resource "talos_machine_secrets" "a" {\n  b = "@"\n}\n'],
  ])("%s with %j", async (name, text) => {
    const survives = async (old: string, now: string) => {
      const [before, after] = [old, now].map((secret) => ({ [`x/${name}`]: text.replaceAll("@", secret) }));
      for (const { everything, json } of [await diff(before ?? {}, after ?? {}), await diff(before ?? {}, {})]) {
        expect(json.files).toHaveLength(1);
        expect(everything).not.toMatch(new RegExp(`${old}|${now}`));
      }
    };
    await fc.assert(
      fc.property(
        word,
        word.map((other) => `${other}z`),
        survives,
      ),
      { numRuns: 2 },
    );
  });
});
