import { describe, expect, test } from "vitest";
import { chooseCluster } from "../../src/desired/cluster/choose-cluster.ts";
import { readSettings } from "../../src/desired/settings/read-settings.ts";
import { dangerRules } from "../../src/diff/dangers/find-dangers.ts";
import { planChanges } from "../../src/plan/plan-changes.ts";
import { checkRunOutput } from "../../src/report/plan/check-run-output.ts";
import { renderComment } from "../../src/report/plan/render-comment.ts";
import { renderTerminal } from "../../src/report/plan/render-terminal.ts";
import { resultJson } from "../../src/report/plan/result-json.ts";
import { placeholder } from "../../src/talos/tree/placeholder.ts";
import { memoryFiles } from "../support/memory-files.ts";

type Files = Readonly<Record<string, string | undefined>>;

const cp = (host: string, ip: number) => ({ host, ip: `192.0.2.${ip}`, role: "control-plane" });
const nodes = [cp("garden-fig-01", 11), cp("garden-fig-02", 12), { ...cp("garden-pea-01", 21), role: "worker" }];

function topf(values: object = {}): Files {
  const cluster = { clusterName: "garden", clusterEndpoint: "https://192.0.2.10:6443", nodes };
  const versions = { talosVersion: "v1.13.8", kubernetesVersion: "v1.35.2", schematicId: "@schematic.yaml" };
  return { "topf.yaml": JSON.stringify({ ...cluster, ...versions, ...values }, null, 2) };
}

function schematic(extension: string, more: object = {}): Files {
  const systemExtensions = { officialExtensions: [`siderolabs/${extension}`] };
  return { "schematic.yaml": JSON.stringify({ customization: { systemExtensions, ...more } }) };
}

/** A bundle whose ciphertexts depend on `round`, or on `edits` for single values. */
function bundle(round: string, edits: Readonly<Record<string, string>> = {}): string {
  const value = (name: string) =>
    `ENC[AES256_GCM,data:${btoa(name + (edits[name] ?? round))},iv:aXY=,tag:dA==,type:str]`;
  const pair = (name: string) => ({ crt: value(`${name}.crt`), key: value(`${name}.key`) });
  const certs = Object.fromEntries(["os", "etcd", "k8s", "k8saggregator"].map((name) => [name, pair(name)]));
  return JSON.stringify({
    cluster: { id: value("id"), secret: value("secret") },
    secrets: { bootstraptoken: value("bootstrap"), secretboxencryptionsecret: value("secretbox") },
    trustdinfo: { token: value("token") },
    certs: { ...certs, k8sserviceaccount: { key: value("account") } },
    sops: { mac: value("mac") },
  });
}

const patch = (machine: object, file = "all/patch.yaml"): Files => ({ [file]: JSON.stringify({ machine }) });

const repository: Files = {
  ...topf(),
  ...schematic("zfs"),
  ...patch({ install: { disk: "/dev/vda" } }, "all/disk.yaml"),
  "secrets.yaml": bundle("1"),
};

/** Compares two edits of the repository offline, and renders the plan in every format. */
async function diff(inHead: Files, inBase: Files = {}, main: object = { config: { topf: "topf.yaml" } }) {
  const open = (edits: Files) => memoryFiles(JSON.parse(JSON.stringify({ ...repository, ...edits })));
  const [base, files] = [open(inBase), open({ ...inBase, ...inHead })];
  const settings = memoryFiles({ ".github/talos-chatops.yaml": JSON.stringify({ clusters: { main } }) });
  const cluster = chooseCluster(await readSettings(settings, { nodesFrom: files }), {});

  const request = { cluster, files, base, selectors: ["all"], command: "diff all" };
  const { safe } = await planChanges(request, {}, new AbortController());
  return {
    comment: renderComment(safe, {}).join(""),
    check: checkRunOutput(safe, {}),
    terminal: renderTerminal(safe, { color: false, width: 200 }),
    json: resultJson(safe),
  };
}

describe("an offline diff's section on access", () => {
  test("finds a key of the encrypted bundle in a patch", async () => {
    const { comment } = await diff(patch({ nodeAnnotations: { a: "ref+sops://secrets.yaml#/certs/os/key" } }));
    expect(comment).toMatch(/Grants access.*A cluster key outside its usual field/s);
  });

  test("names the host of a kernel argument", async () => {
    const { terminal } = await diff(schematic("zfs", { extraKernelArgs: ["talos.config=https://a.example/?token=b"] }));
    expect(count(terminal, "Remote control through a kernel argument: `talos.config=a.example`")).toBe(1);
    expect(terminal).toContain("adds the kernel argument talos.config=a.example…");
  });

  test("compares a new node with another of its role", async () => {
    const added = topf({ nodes: [...nodes, cp("garden-fig-03", 13)] });
    expect((await diff(added)).comment).not.toContain("Grants access");

    const pod = patch({ pods: [{ metadata: { name: "a" } }] }, "node/garden-fig-03/pod.yaml");
    expect((await diff({ ...added, ...pod })).comment).toContain("A new or changed static pod");
  });

  test("is missing for new versions, and for a bundle that is encrypted again", async () => {
    const versions = topf({ talosVersion: "v1.13.9", kubernetesVersion: "v1.35.3" });
    expect((await diff({ ...versions, "secrets.yaml": bundle("2") })).comment).not.toContain("Grants access");
  });
});

const count = (text: string, part: string) => text.split(part).length - 1;

describe("an upgrade of Talos", () => {
  test("is named first in every format, with its reboots and release notes", async () => {
    const { comment, check, terminal, json } = await diff(topf({ talosVersion: "v1.13.9" }));

    const url = "https://github.com/siderolabs/talos/releases/tag/v1.13.9";
    const line = `[Talos release notes](${url})`;
    expect(comment.split("\n").slice(0, 3)).toEqual([
      "## Talos plan for cluster `main`: Talos 1.13.8 → 1.13.9, 3 nodes reboot",
      "",
      line,
    ]);
    expect(check).toMatchObject({ title: "Talos 1.13.8 → 1.13.9, 3 nodes reboot", conclusion: "success" });
    expect(check.summary).toContain(line);
    expect(terminal).toContain(`main: Talos 1.13.8 → 1.13.9, 3 nodes reboot\n\nrelease notes: ${url}`);
    expect(json.nodes[0]?.image).toMatchObject({ upgrade: "version", liveVersion: "v1.13.8" });
    expect(json.reboot).toBe(true);
  });

  test("to the empty schematic says that the extensions go", async () => {
    const { comment } = await diff(topf({ schematicId: undefined }), topf({ schematicId: "a".repeat(64) }));

    expect(comment).toContain("The new image has no extensions");
  });

  test("doesn't pass for the only change if there are others", async () => {
    const { check } = await diff({ ...topf({ talosVersion: "v1.13.9" }), ...patch({ sysctls: { "vm.a": "1" } }) });

    expect(check.title).toBe("Talos 1.13.8 → 1.13.9, 3 of 3 nodes change and reboot");
  });

  test("is named in the documents of Talos 1.14", async () => {
    const base = { ...topf({ talosVersion: "v1.14.0" }), "all/disk.yaml": undefined };

    const { comment, check } = await diff(topf({ talosVersion: "v1.14.1" }), base);

    expect(comment).toContain("UnattendedInstallConfig");
    expect(check.title).toContain("Talos 1.14.0 → 1.14.1");
  });

  test("names the extensions and kernel arguments of the new image", async () => {
    const { comment, check } = await diff(schematic("iscsi-tools", { extraKernelArgs: ["quiet"] }));

    expect(check.title).toBe("new Talos image, 3 nodes reboot");
    expect(comment).toContain(
      "The new image adds the extension iscsi-tools; removes the extension zfs; adds the kernel argument quiet.",
    );
  });

  test("doesn't advise the schematic for kernel arguments that go there too", async () => {
    const inConfig = patch({ install: { extraKernelArgs: ["quiet"] } });
    const advice = "Put it in the schematic instead";

    expect((await diff(inConfig)).comment).toContain(advice);
    expect((await diff({ ...inConfig, ...schematic("zfs", { extraKernelArgs: ["quiet"] }) })).comment).not.toContain(
      advice,
    );
  });

  test("names them also if the install image doesn't follow the schematic file", async () => {
    const pinned = patch({ install: { image: `factory.talos.dev/metal-installer/${"a".repeat(64)}:v1.13.8` } });

    const { comment, json } = await diff(schematic("iscsi-tools"), pinned);

    expect(comment).toContain("adds the extension iscsi-tools");
    expect(comment).toContain("The install image uses schematic aaaaaaaa");
    expect(json.changed).toBe(true);
  });

  test("is named also if a placeholder stands for the schematic's id", async () => {
    const image = (tag: string) => `factory.talos.dev/metal-installer/${placeholder("SCHEMATIC")}:${tag}`;
    const install = (tag: string) => patch({ install: { image: image(tag) } });

    const { check } = await diff(install("v1.13.9"), install("v1.13.8"));

    expect(check.title).toBe("Talos 1.13.8 → 1.13.9, 3 nodes reboot");
  });

  test("says that only the ids are known, if no file has the schematics", async () => {
    const [before, after] = ["a", "b"].map((digit) => topf({ schematicId: digit.repeat(64) }));

    const { comment } = await diff({ ...after }, before);

    expect(comment).toContain("The schematic changes from aaaaaaaa to bbbbbbbb. At least one of them is only an ID");
  });

  test("names the nodes, if only some get it", async () => {
    const { comment } = await diff(topf({ nodes: [{ ...nodes[0], talosVersion: "v1.13.9" }, ...nodes.slice(1)] }));

    expect(comment).toContain("**Talos 1.13.8 → 1.13.9**: `garden-fig-01`.");
  });
});

describe("an upgrade of Kubernetes", () => {
  test("is named once, with its release notes", async () => {
    const { comment, check } = await diff(topf({ kubernetesVersion: "v1.35.3" }));

    expect(check.title).toBe("Kubernetes 1.35.2 → 1.35.3");
    expect(count(comment, "CHANGELOG/CHANGELOG-1.35.md#v1353")).toBe(1);
    expect(comment).not.toContain("### Notes");
  });

  test("says if it leaves components out", async () => {
    const { comment } = await diff(patch({ kubelet: { image: "ghcr.io/siderolabs/kubelet:v1.35.3" } }));

    expect(comment).toContain("Kubernetes 1.35.2 → 1.35.3\n\nOnly for kubelet.");
  });
});

test.for([
  { values: { talosVersion: "v1.13.7" }, from: {}, warning: "v1.13.7 is older than" },
  { values: {}, from: { talosVersion: "v1.11.6", kubernetesVersion: "v1.34.1" }, warning: "skips 1 minor version" },
  { values: { kubernetesVersion: "v1.34.2" }, from: {}, warning: "Kubernetes v1.34.2 is older than v1.35.2" },
  { values: {}, from: { kubernetesVersion: "v1.33.2" }, warning: "v1.33.2 to v1.35.2 skips a minor version" },
])("a doubtful step is warned of once: $warning", async ({ values, from, warning }) => {
  const { comment, check } = await diff(topf(values), topf(from));

  expect(count(comment, warning)).toBe(1);
  expect(check.conclusion).toBe("success");
});

test("a Kubernetes version that Talos doesn't support is one error, not one for each component", async () => {
  const { comment, check } = await diff(topf({ kubernetesVersion: "v1.37.0" }));

  expect(count(comment, "but Talos v1.13.8 supports")).toBe(1);
  expect(check.annotations.filter(({ level }) => level === "failure")).toHaveLength(1);
});

test("a patch release of Talos isn't to blame for a Kubernetes version that was unsupported before", async () => {
  const unsupported = { kubernetesVersion: "v1.37.0" };

  const { check } = await diff(topf({ ...unsupported, talosVersion: "v1.13.9" }), topf(unsupported));

  expect(check.conclusion).toBe("success");
});

test("a node's new role isn't taken for a change of the cluster's keys", async () => {
  const { comment } = await diff(topf({ nodes: nodes.map((node) => ({ ...node, role: "control-plane" })) }));

  expect(comment).toContain("role changes");
  expect(comment).not.toMatch(/keys and tokens change|CA changes/);
});

test("a new node's long diff doesn't collapse another node's short one", async () => {
  const edit = patch({ sysctls: { "vm.a": "1" } }, "node/garden-pea-01/sysctl.yaml");

  const { comment } = await diff({ ...topf({ nodes: [cp("garden-fig-00", 10), ...nodes] }), ...edit });

  expect(comment).toMatch(/<details><summary><b><code>garden-fig-00.*<details open><summary><b><code>garden-pea-01/s);
});

test("added and removed nodes are named, and a removed node's config isn't shown", async () => {
  const added = await diff(topf({ nodes: [...nodes, cp("garden-fig-03", 13)] }));
  const removed = await diff(topf({ nodes: nodes.slice(0, 2) }));

  expect(added.check.title).toBe("1 new node");
  expect(added.comment).toMatch(/- \*\*New node\*\*: `garden-fig-03`.*`join garden-fig-03`/);
  expect(added.comment).toContain("```diff");
  expect(removed.check.title).toBe("1 node removed");
  expect(removed.comment).toContain("- **Removed from the repository**: `garden-pea-01`.");
  expect(removed.comment).not.toContain("```diff");
  expect(removed.json.nodes[2]).toMatchObject({ state: "changed", presence: "removed" });
});

describe("encrypted secrets", () => {
  test("that are all re-encrypted are one note, and never count as unchanged", async () => {
    const { comment, check, json } = await diff({ "secrets.yaml": bundle("2") });

    expect(check.title).toBe("secrets were re-encrypted");
    expect(count(comment, "can't tell whether their values changed")).toBe(1);
    expect(comment).not.toMatch(/```diff|unchanged|no changes|### Notes|reboot/);
    expect(json.changed).toBe(true);
  });

  test("that are re-encrypted hide no other change", async () => {
    const { comment, check } = await diff({ "secrets.yaml": bundle("2"), ...patch({ sysctls: { "vm.a": "1" } }) });

    expect(check.title).toBe("secrets were re-encrypted, 3 of 3 nodes change");
    expect(comment).toContain("1 change · +2 −0");
  });

  const withKeys = (text: string, ...recipients: string[]) => {
    const age = recipients.map((recipient) => ({ recipient, enc: recipients.join() }));
    return { "secrets.yaml": text.replace('"sops":{', `"sops":{"age":${JSON.stringify(age)},`) };
  };

  test.for([
    { round: "1", title: "1 file changes" },
    { round: "2", title: "secrets were re-encrypted" },
  ])("that get another recipient say so once: $title", async ({ round, title }) => {
    const { comment, check } = await diff(withKeys(bundle(round), "age1a", "age1b"), withKeys(bundle("1"), "age1a"));

    expect(check.title).toBe(title);
    expect(count(comment, "The recipients of secrets.yaml change: 1 added, 0 removed")).toBe(1);
  });

  test("whose recipients only change their order are no change", async () => {
    const { check } = await diff(withKeys(bundle("1"), "age1b", "age1a"), withKeys(bundle("1"), "age1a", "age1b"));

    expect(check.title).toBe("no changes");
  });

  test("that name a document don't replace it when they are re-encrypted", async () => {
    const name = "ref+sops://secrets.yaml#/vip/address";
    const withName = (round: string) => ({
      "secrets.yaml": bundle(round).replace(/"token":("[^"]+")/, '$&},"vip":{"address":$1'),
    });
    const vip = {
      "control-plane/vip.yaml": JSON.stringify({ apiVersion: "v1alpha1", kind: "Layer2VIPConfig", name, link: "eth0" }),
    };

    const { check } = await diff(withName("2"), { ...withName("1"), ...vip });

    expect(check.title).toBe("secrets were re-encrypted");
  });

  test("are readable inside a URL, whose password stays hidden", async () => {
    const url = "https://ann:hunter2@logs.ref+sops://secrets.yaml#/cluster/id+:514";

    const { terminal } = await diff(patch({ install: { extraKernelArgs: [`talos.logging.kernel=${url}`] } }));

    expect(terminal).toMatch(/<secret>@logs\.<encrypted cluster\/id in secrets\.yaml, version \w{8}>:514/);
    expect(terminal).not.toContain("hunter2");
  });

  test("name the field, and its danger, if only one changes", async () => {
    const { comment } = await diff({ "secrets.yaml": bundle("1", { token: "2" }) });

    expect(comment).toContain("The encrypted value of machine.token changes");
    expect(comment).toContain("A join token changes (machine.token)");
    expect(comment).not.toContain("re-encrypted");
  });

  test.for([
    { base: undefined, head: bundle("1"), title: "the secrets bundle is now in Git" },
    { base: bundle("1"), head: undefined, title: "the secrets bundle is no longer readable in Git" },
  ])("are one note if $title", async ({ base, head, title }) => {
    const { comment, check } = await diff({ "secrets.yaml": head }, { "secrets.yaml": base });

    expect(check.title).toBe(title);
    expect(comment).not.toMatch(/```diff|CA changes/);
  });

  test("that move to a secret store are one warning", async () => {
    const inStore = bundle("1").replace(/ENC\[[^\]]+\]/g, (_, at) => `op://home/talos/key${at}`);

    const { comment } = await diff({ "secrets.yaml": inStore.replace('"sops"', '"other"') });

    expect(count(comment, "keys and tokens change, or are read from another place")).toBe(1);
    expect(comment).not.toContain("CA changes");
  });
});

describe("the notes of an offline diff", () => {
  const ourCommands = /\/talos |--allow|--image|`(sync|reboot|upgrade)/;

  test("name none of our commands", async () => {
    const install = { disk: "/dev/vdb", wipe: true, extraKernelArgs: ["quiet"] };
    const edits = JSON.stringify({ machine: { install }, cluster: { proxy: { mode: "ipvs" } } });

    const { comment } = await diff({
      ...topf({ talosVersion: "v1.13.7", kubernetesVersion: "v1.35.3" }),
      "all/patch.yaml": edits,
    });

    expect(comment).toMatch(/The install disk changes.*older than/s);
    expect(comment).toMatch(/Not yet active.*cluster\.proxy\.mode/);
    expect(comment).not.toMatch(ourCommands);
    expect(dangerRules.map(({ reason }) => reason).join()).not.toMatch(ourCommands);
  });

  test("don't repeat a danger as a change that isn't active yet", async () => {
    const { comment } = await diff(patch({ install: { disk: "/dev/vdb" } }));

    expect(count(comment, "machine.install.disk")).toBe(1);
  });

  test("warn once of a volume's new file system, and still of another volume's new size", async () => {
    const volume = (name: string, type: string, maxSize: string): Files => {
      const provisioning = { diskSelector: { match: "!system_disk" }, maxSize };
      const document = { apiVersion: "v1alpha1", kind: "UserVolumeConfig", name, provisioning, filesystem: { type } };
      return { [`all/${name}.yaml`]: JSON.stringify(document) };
    };

    const { comment } = await diff(
      { ...volume("photos", "ext4", "9GB"), ...volume("music", "xfs", "8GB") },
      { ...volume("photos", "xfs", "9GB"), ...volume("music", "xfs", "9GB") },
    );

    expect(comment).toContain("disk, type or file system changes");
    expect(comment).toMatch(/Not yet active.*UserVolumeConfig\.provisioning/);
    expect(comment).not.toMatch(/Not yet active.*filesystem/);
  });

  test("leave out a warning that the base has too", async () => {
    const doubtful = patch({ network: { nameservers: ["dns.example"] } }, "all/dns.yaml");

    expect((await diff(doubtful)).comment).toContain("should be");
    expect((await diff(patch({ sysctls: { "vm.a": "1" } }), doubtful)).comment).not.toContain("should be");
  });

  test("say once why several nodes weren't compared", async () => {
    const config = { base: "all/disk.yaml", patches: ["nodes/{node}.yaml"] };
    const withoutRoles = { "fig-1": { address: "192.0.2.11" }, "fig-2": { address: "192.0.2.12" } };

    const { comment } = await diff({}, {}, { config, nodes: withoutRoles });

    expect(count(comment, "this diff has no config for")).toBe(1);
    expect(comment).toContain("fig-1, fig-2");
  });

  test("say nothing about contacting a node", async () => {
    const { comment } = await diff(topf({ nodes: [...nodes, { ...cp("garden-fig-03", 0), ip: "ref+op://a/b/ip" }] }));

    expect(comment).toContain("1 new node");
    expect(comment).not.toContain("is contacted by its name");
  });

  test("have one line for a warning that each node has from its own file, and annotate each file", async () => {
    const [first, second] = ["garden-fig-01", "garden-fig-02"].map((name) =>
      patch({ network: { nameservers: ["dns.example"] } }, `node/${name}/dns.yaml`),
    );

    const { comment, check } = await diff({ ...first, ...second });

    expect(count(comment, "should be")).toBe(1);
    expect(comment).toContain("**garden-fig-01, garden-fig-02**: machine.network.nameservers");
    expect(check.annotations.filter(({ level }) => level === "warning")).toHaveLength(2);
  });
});

test("the names of nodes stay readable if a redacted field holds them", async () => {
  const destination =
    "{ endpoint: 'udp://192.0.2.50:5140', format: json_lines, extraTags: { host: {{ .Node.Host }} } }";
  const logs = { "all/logs.yaml.tpl": `machine: { logging: { destinations: [${destination}] } }` };

  const { check, json } = await diff(topf({ nodes: nodes.slice(1) }), logs);

  expect(check.summary).toContain("| `garden-fig-02` |");
  expect(check.summary).toContain("| `garden-fig-01` |");
  expect(json.nodes[0]).toMatchObject({ name: "garden-fig-02", address: "192.0.2.12" });
});

test.for([
  { op: "create", path: "/etc/kubernetes/auth.yaml", conclusion: "failure" },
  { op: "replace", path: "/var/lib/a", conclusion: "failure" },
  { op: "create", path: "/var/lib/a", conclusion: "success" },
  { op: "create", path: "/etc/kubernetes/manifests/a.yaml", conclusion: "success" },
  { op: "create", path: "/etc/cri/conf.d/20-customization.part", conclusion: "success" },
])("a file with op $op at $path makes the check a $conclusion", async ({ op, path, conclusion }) => {
  const { check } = await diff(patch({ files: [{ op, path, content: "a = 1" }] }));

  expect(check.conclusion).toBe(conclusion);
  expect(check.title.includes("can't boot")).toBe(conclusion === "failure");
});
