import { describe, expect, test } from "vitest";
import { pairClusters } from "../../src/desired/settings/pair-clusters.ts";
import { planChanges } from "../../src/plan/plan-changes.ts";
import { renderTerminal } from "../../src/report/plan/render-terminal.ts";
import { formatLocation } from "../../src/shared/errors.ts";
import { formatPath } from "../../src/talos/tree/config-node.ts";
import { formatDocumentId } from "../../src/talos/tree/machine-config.ts";
import { memoryFiles } from "../support/memory-files.ts";
import {
  encryptedEnv,
  replacing,
  smallTalhelper,
  type Texts,
  talconfig,
  talenv,
  talhelperFixture,
  talsecret,
  without,
} from "../support/talhelper-repository.ts";

const { signal } = new AbortController();

/** Compares two revisions without settings and without a key. */
async function diff(before: Texts, after: Texts) {
  const [base, head] = [memoryFiles(before), memoryFiles(after, "1".repeat(40))];
  const [pair, ...others] = await pairClusters({ base, head }, { selectors: ["all"], signal });
  if (pair === undefined || others.length > 0) throw new Error("expected one cluster");

  const request = { ...pair, files: head, base, selectors: ["all"], command: "diff all" };
  const { plan, safe } = await planChanges(request, {}, { signal });
  const changes = plan.nodes.flatMap((result) => {
    if (result.kind !== "changed") return [];
    return result.documents.flatMap(({ id, changes: all }) =>
      all.map(
        ({ path, origin }) =>
          `${result.node.name} ${formatPath(path) || formatDocumentId(id)} ${origin ? formatLocation(origin) : "-"}`,
      ),
    );
  });
  const errors = plan.nodes.flatMap((result) => {
    if (result.kind === "invalid") return result.error.message;
    return "notes" in result
      ? result.notes.filter(({ severity }) => severity === "error").map(({ message }) => message)
      : [];
  });
  return { changes, errors, plan, text: renderTerminal(safe, { color: false, width: 200 }) };
}

const small = smallTalhelper();
const edited = (from: string, to: string) => replacing(small, talconfig, from, to);
const reencrypted = (files: Texts, path: string = encryptedEnv) => replacing(files, path, "data:Kq", "data:AA");
const encrypted = (data: string, type = "str") => `ENC[AES256_GCM,data:${btoa(data)},iv:AAAA,tag:AAAA,type:${type}]`;
const sopsFile = (text: string) => `${text}sops:\n  mac: ${encrypted("mac")}\n`;

describe("an offline diff of a talhelper repository", () => {
  test.each(["additionalMachineCertSans:\n  -\nnodes:\n", "worker:\n  machineFiles:\n    -\nnodes:\n"])(
    "refuses the empty item in %j",
    async (list) => {
      const { errors, text } = await diff(small, edited("nodes:\n", list));

      expect(errors[0]).toMatch(/empty/);
      expect(text).toMatch(/talconfig\.yaml:\d+/);
    },
  );

  test("names an update of Talos, at its line in talenv.yaml", async () => {
    const { changes, text } = await diff(small, replacing(small, talenv, "v1.11.5", "v1.11.6"));

    expect(changes).toEqual([
      "m1 machine.install.image talos/talenv.yaml:1",
      "w1 machine.install.image talos/talenv.yaml:1",
    ]);
    expect(text).toMatch(/Talos v?1\.11\.5 → v?1\.11\.6/);
  });

  test("shows an env file that changes a variable which talhelper gets from the shell", async () => {
    const withEnv = (disk: string, zone: string) => ({
      ...edited("/dev/sdb", "$SYSTEM_DISK"),
      "shell.env": `TALOS_VERSION=v1.11.5\nSYSTEM_DISK=${disk}\nZONE=${zone}\n`,
    });

    const { text } = await diff(withEnv("/dev/sdb", "a"), withEnv("/dev/sdc", "a"));
    const unrelated = await diff(withEnv("/dev/sdb", "a"), withEnv("/dev/sdb", "b"));

    expect(text).toContain("+SYSTEM_DISK: /dev/sdc");
    expect(unrelated.plan.files).toEqual([]);
  });

  test.each([
    [".mise.toml", '[env]\nSYSTEM_DISK = "/dev/sdb"\n'],
    ["Taskfile.yaml", "env:\n  SYSTEM_DISK: /dev/sdb\n"],
    [".envrc", "export SYSTEM_DISK=/dev/sdb\n"],
  ])("lists %s if it changes such a variable", async (path, text) => {
    const files = edited("/dev/sdb", "$SYSTEM_DISK");

    const { plan } = await diff({ ...files, [path]: text }, { ...files, [path]: text.replace("sdb", "sdc") });

    expect(plan.files).toMatchObject([{ path }]);
  });

  test("compares the members of a group that gets new addresses", async () => {
    const base = edited("10.0.0.2", "10.0.0.2, 10.0.0.3, 10.0.0.4");
    const head = replacing(edited("10.0.0.2", "10.0.1.2, 10.0.1.3, 10.0.1.4"), talconfig, "/dev/sdb", "/dev/sdc");

    const { changes, text } = await diff(base, head);

    expect(changes.map((change) => change.split(" ", 2).join(" "))).toEqual(
      ["10.0.1.2", "10.0.1.3", "10.0.1.4"].map((address) => `w1-${address} machine.install.disk`),
    );
    expect(text).toContain("changes from 10.0.0.4 to 10.0.1.4");
    expect(text).not.toMatch(/added|removed|renamed/i);
  });

  test("doesn't guess which members stay if a group also shrinks", async () => {
    const base = edited("10.0.0.2", "10.0.0.2, 10.0.0.3, 10.0.0.4");
    const { text } = await diff(base, edited("10.0.0.2", "10.0.1.2, 10.0.1.4"));

    expect(text).toContain("2 new nodes, 3 nodes removed");
  });

  test("fails a new talconfig that names a missing patch", async () => {
    const { errors } = await diff({}, smallTalhelper('patches: ["@./lost.yaml"]\n'));

    expect(errors).toContain("Cannot read talos/lost.yaml: there is no such file");
  });

  test("shows no made-up id for a schematic with an unknown value", async () => {
    const withArguments = (list: string) =>
      smallTalhelper(`worker:\n  schematic:\n    customization:\n      extraKernelArgs: [${list}]\n`);

    const { text, errors } = await diff(withArguments("log=$SINK"), withArguments("log=$SINK, quiet"));

    expect(errors).toEqual([]);
    expect(text).toContain("adds the kernel argument quiet");
    expect(text).not.toMatch(/installer\/[\da-f]{64}/);
  });

  test("names a new address, which is in no config, next to another change", async () => {
    const { text } = await diff(small, replacing(edited("10.0.0.2", "10.0.0.9"), talenv, "v1.11.5", "v1.11.6"));

    expect(text).toContain("The address of w1 changes from 10.0.0.2 to 10.0.0.9");
  });

  test.each([
    ["changes", "{ apiVersion: v1alpha1, kind: KubeProxyConfig, enabled: false }"],
    ["deletes", "{ apiVersion: v1alpha1, kind: KubeFlannelCNIConfig, $$patch: delete }"],
  ])("doesn't blame a patch that %s a document of the form of Talos 1.14", async (_, patch) => {
    const head = replacing(smallTalhelper(`controlPlane: { patches: ["${patch}"] }`), talenv, "v1.11.5", "v1.14.0");

    const { errors, text } = await diff(small, head);

    expect(errors).toEqual([]);
    expect(text).toMatch(/this diff has no config for.* A patch uses Kube\w+ of Talos 1\.14/);
  });

  test("shows an unknown value by its name", async () => {
    const { text } = await diff(small, smallTalhelper("worker: { nodeLabels: { site: in-$SITE } }"));

    expect(text).toContain("site: in-<unknown SITE>");
  });

  test("follows a variable that is derived from a plain one, without showing that", async () => {
    const files = (value: string) => ({
      ...smallTalhelper("patches: ['machine: { token: $WORD_IP }']"),
      [talenv]: `${small[talenv]}WORD: ${value}\n`,
    });

    const { changes, text } = await diff(files("quince"), files("medlar"));

    expect(changes).toHaveLength(2);
    expect(text).not.toMatch(/quince|medlar/);
  });

  test("shows a patch that overrides a value of a bundle that Git lacks", async () => {
    const files = (more: string) => without(smallTalhelper(more), talsecret);

    const { changes } = await diff(files(""), files("worker: { patches: ['machine: { token: a.b }'] }"));

    expect(changes).toEqual([expect.stringContaining("w1 machine.token")]);
  });

  test("names the first extension", async () => {
    const schematic =
      "worker: { schematic: { customization: { systemExtensions: { officialExtensions: [siderolabs/zfs] } } } }";

    expect((await diff(small, smallTalhelper(schematic))).text).toMatch(/adds the extension \S*zfs/);
  });

  test("points a generated document to its field", async () => {
    const newer = replacing(small, talenv, "v1.11.5", "v1.13.5");

    const { changes } = await diff(replacing(newer, talconfig, /^ +nameservers.*/ms, ""), newer);

    expect(changes).toEqual(["w1 ResolverConfig talos/talconfig.yaml:14"]);
  });

  test("points a template's result to its line in the patch", async () => {
    const patch = (key: string) =>
      `machine:\n  sysctls:\n{{- if true }}\n    a: b\n{{- end }}\n    c: {{ .MachineConfig.${key} | upper }}\n`;
    const files = (key: string) => ({
      ...smallTalhelper("worker: { patches: ['@./patches/w1.yaml'] }"),
      "talos/patches/w1.yaml": patch(key),
    });

    const { changes } = await diff(files("MachineType"), files("MachineNetwork.NetworkHostname"));

    expect(changes).toEqual(["w1 machine.sysctls.c talos/patches/w1.yaml:6"]);
  });

  test("has a node for each address of a group", async () => {
    const group = (addresses: string) => edited("10.0.0.2", `${addresses}\n    ignoreHostname: true`);

    const { plan } = await diff(group("10.0.0.2, 10.0.0.3"), group("10.0.0.2, 10.0.0.4"));

    expect(Object.fromEntries(plan.nodes.map(({ node, kind }) => [node.name, kind]))).toEqual({
      m1: "unchanged",
      "w1-10.0.0.2": "unchanged",
      "w1-10.0.0.3": "changed",
      "w1-10.0.0.4": "changed",
    });
  });

  const bundleOfVariables = `${small[talsecret]}`.replace(/^sops:.*/ms, "").replace(/(\w+): ENC.*/g, "$1: $$MY_$1");
  test.each<[string, Texts]>([
    ["no bundle", without(small, talsecret)],
    ["a bundle of unset variables", { ...small, [talsecret]: bundleOfVariables }],
    ["no env file", without(small, talenv, encryptedEnv)],
    ["no versions", replacing(small, talconfig, /^talosVersion.*\n.*/m, "#\n#")],
    ["encrypted versions", replacing(edited("$talosVersion", "$DOMAIN"), talconfig, "$kubernetesVersion", "$VPN_KEY")],
    ["an old Talos", replacing(small, talenv, /.*/s, "talosVersion: v1.7.6\nkubernetesVersion: v1.30.1")],
    ["an encrypted address and endpoint", replacing(edited("10.0.0.1:", "$DOMAIN:"), talconfig, "10.0.0.2", "$DOMAIN")],
    ["an unset image", smallTalhelper("worker: { talosImageURL: factory.talos.dev/installer/$SCHEMATIC }")],
    ["a reference for op inject", smallTalhelper(`patches: ['machine: { env: { A: "{{ op://a/b/c }}" } }']`)],
    [
      "a schematic whose id only the factory knows",
      smallTalhelper("worker: { schematic: { overlay: { name: a, image: b, options: { c_1: d } } } }"),
    ],
    ["a JSON patch", smallTalhelper("patches: ['[{ op: add, path: /machine/env, value: { A: b } }]']")],
    [
      "a patch that Git ignores",
      { ...smallTalhelper("patches: ['@./patches/own.yaml']"), ".gitignore": "*patches/own.*" },
    ],
  ])("shows only the change, with %s", async (_, files) => {
    const result = await diff(files, replacing(files, talconfig, "/dev/sdb", "/dev/sdc"));

    expect(result).toMatchObject({ changes: ["w1 machine.install.disk talos/talconfig.yaml:12"], errors: [] });
  });

  test.each<[string, string, string]>([
    ["a value", "worker: { nodeLabels: { a: x.$DOMAIN } }", "w1 machine.nodeLabels.a talos/talenv.sops.yaml:1"],
    ["a key", "worker: { nodeLabels: { $DOMAIN: a } }", "w1 machine.nodeLabels.unknown-domain-"],
    [
      "a schematic",
      "worker: { schematic: { customization: { meta: [{ key: 12, value: $DOMAIN }] } } }",
      "w1 machine.install.image",
    ],
    ["an image", "worker: { talosImageURL: $DOMAIN/installer }", "w1 machine.install.image"],
  ])("shows a changed secret in %s", async (_, more, change) => {
    const { changes, errors } = await diff(smallTalhelper(more), reencrypted(smallTalhelper(more)));

    expect(changes).toContainEqual(expect.stringContaining(change));
    expect(errors).toEqual([]);
  });

  test("shows a changed secret in an env file that is a Kubernetes Secret", async () => {
    const files = (secret: string) => ({
      ...smallTalhelper("worker: { nodeLabels: { a: $SITE } }"),
      [encryptedEnv]: sopsFile(`kind: Secret\nstringData:\n  SITE: ${encrypted(secret)}\n`),
    });

    expect((await diff(files("old"), files("new"))).changes).toEqual([
      "w1 machine.nodeLabels.a talos/talenv.sops.yaml:3",
    ]);
  });

  test("shows a changed secret in a patch that also has a variable", async () => {
    const patch = (secret: string) => sopsFile(`machine:\n  env:\n    A: ${encrypted(secret)}\n    B: $talosVersion\n`);
    const files = (secret: string) => ({
      ...smallTalhelper("worker: { patches: ['@env.sops.yaml'] }"),
      "talos/env.sops.yaml": patch(secret),
    });

    const { changes } = await diff(files("old"), replacing(files("new"), talenv, "v1.11.5", "v1.11.6"));

    expect(changes).toEqual(
      expect.arrayContaining(["w1 machine.env.A talos/env.sops.yaml:3", "w1 machine.env.B talos/talenv.yaml:1"]),
    );
  });

  test("shows a change of an encrypted file that is included", async () => {
    const files = {
      ...smallTalhelper("inlineManifests: [{ name: a, contents: '@a.sops.yaml' }]"),
      "talos/a.sops.yaml": talhelperFixture[encryptedEnv] ?? "",
    };

    const { changes } = await diff(files, reencrypted(files, "talos/a.sops.yaml"));

    expect(changes).toContain("m1 cluster.inlineManifests[0].contents talos/a.sops.yaml:1");
  });

  test("reads an encrypted talconfig", async () => {
    const files = (disk: string) => ({
      [talconfig]: sopsFile(
        `${small[talconfig]}`.replace(/(?<=: )(m1|10.0.0.1|true|\/dev\/sda)$/gm, (value) =>
          value === "true" ? encrypted(value, "bool") : encrypted(value.replace("sda", disk)),
        ),
      ),
    });

    const { changes, errors, plan } = await diff(files("sda"), files("sdz"));

    expect({ changes, errors }).toEqual({
      changes: ["node-1 machine.install.disk talos/talconfig.yaml:9"],
      errors: [],
    });
    expect(plan.nodes[0]?.node).toMatchObject({ role: "controlplane" });
  });

  test("finds an env file and a bundle in other places, and follows a derived variable", async () => {
    const files = {
      ...without(smallTalhelper("worker: { nodeLabels: { a: $DOMAIN, b: $DOMAIN_IP } }"), encryptedEnv, talsecret),
      "clusterenv.yaml": small[encryptedEnv] ?? "",
      "talos/generated/talsecret.yaml": small[talsecret] ?? "",
    };
    const after = replacing(
      reencrypted(files, "clusterenv.yaml"),
      "talos/generated/talsecret.yaml",
      "id: ENC[AES256_GCM,data:",
      "id: ENC[AES256_GCM,data:AAAA",
    );

    const { changes } = await diff(files, after);

    expect(changes.map((change) => change.split(" ")[1])).toEqual([
      "cluster.id",
      "machine.nodeLabels.a",
      "machine.nodeLabels.b",
      "cluster.id",
    ]);
  });

  test("applies the fields of an older talhelper", async () => {
    const more =
      "worker:\n  inlinePatch: { machine: { env: { A: b } } }\n  configPatches: [{ op: replace, path: /debug, value: true }]";

    expect((await diff(small, smallTalhelper(more))).changes.toSorted()).toEqual([
      "w1 debug talos/talconfig.yaml:17",
      "w1 machine.env talos/talconfig.yaml:16",
    ]);
  });

  test.each([
    ["a missing patch", "worker: { patches: ['@gone.yaml'] }", "talos/gone.yaml: there is no such file"],
    ["a misspelt field in a patch", "worker: { patches: ['machine: { sysctl: {} }'] }", "sysctl"],
  ])("reports %s", async (_, more, message) => {
    expect((await diff(small, smallTalhelper(more))).errors).toEqual([expect.stringContaining(message)]);
  });
});

// With a search that is quadratic, each of these takes minutes.
describe("an offline diff survives", () => {
  const many = (text: string) => text.repeat(500_000);
  const including = (text: string) => ({
    ...smallTalhelper("inlineManifests: [{ name: a, contents: '@a.txt' }]"),
    "talos/a.txt": text,
  });

  test.each<[string, Texts]>([
    ["spaces in a variable", { ...small, [talenv]: `${small[talenv]}A: a${many(" ")}b\n` }],
    ["marks that don't end", including(many("\uE000"))],
    ["empty lines", { ...small, "x/a.yaml": `machine:\n  type: worker\n${"\n".repeat(200_000)}` }],
    ["brackets that don't end", { ...small, "x/a.yaml": `machine:\n  type: ${many("<")}\n` }],
  ])("%s", async (_, files) => {
    expect((await diff(small, files)).errors).toEqual([]);
  });
});
