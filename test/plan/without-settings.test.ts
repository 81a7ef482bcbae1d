import { describe, expect, test } from "vitest";
import { pairClusters } from "../../src/desired/settings/pair-clusters.ts";
import { planChanges } from "../../src/plan/plan-changes.ts";
import { diff, diffAll, edit, type Files } from "../support/diff-without-settings.ts";
import { memoryFiles } from "../support/memory-files.ts";

const { signal } = new AbortController();
const selectors = ["all"];

const without = (files: Files, gone: string): Files =>
  Object.fromEntries(Object.entries(files).filter(([path]) => path !== gone));
const moved = (files: Files, from: string, to: string): Files =>
  Object.fromEntries(Object.entries(files).map(([path, text]) => [path.replace(from, to), text.replaceAll(from, to)]));

const template = "talos/machineconfig.yaml.j2";
const workerFile = (name: string, address?: string) =>
  `machine:\n  type: worker\n  network:\n    hostname: ${name}\n` +
  (address ? `    interfaces: [{ interface: eth0, addresses: [${address}/24] }]\n` : "");

/** Its nodes use DHCP. */
const jinja: Files = {
  ".minijinja.toml": 'autoescape = "none"\n',
  justfile: `apply-node node:
    minijinja-cli --env ${template} | talosctl apply-config -n {{ node }} -f /dev/stdin -p @talos/nodes/{{ node }}.yaml
`,
  [template]: `version: v1alpha1
machine:
  token: op://garden/keys/token
  ca: { crt: op://garden/keys/crt }
  install:
    disk: /dev/vda
    image: ghcr.io/siderolabs/installer:v1.13.4
  sysctls:
    swappiness: "10"
cluster:
  clusterName: garden
  controlPlane:
    endpoint: https://192.0.2.10:6443
`,
  "talos/nodes/fig.yaml": workerFile("fig"),
};
const withSysctl = (files: Files, path = template) => edit(files, path, 'swappiness: "10"', 'swappiness: "20"');
const sysctlChange = "fig machine.sysctls.swappiness";

const topfIn = (folder: string, name = "garden"): Files => ({
  [`${folder}/topf.yaml`]: `clusterName: ${name}
clusterEndpoint: https://192.0.2.10:6443
talosVersion: v1.13.4
kubernetesVersion: v1.35.2
nodes:
  - { host: fig, ip: 192.0.2.11, role: control-plane }
`,
  [`${folder}/all/base.yaml`]: 'machine:\n  install: { disk: /dev/vda }\n  sysctls:\n    swappiness: "10"\n',
});
const topf = topfIn("talos");

describe("a diff without settings asks for nothing that it doesn't need", () => {
  const withToken = (token: string) => edit(jinja, template, "op://garden/keys/token", token);
  const withPipe = (files: Files) =>
    edit(files, "justfile", `minijinja-cli --env ${template}`, `safe get | minijinja-cli ${template} -`);
  const placeholders = "info: Placeholders are used for values that aren't in Git:";
  const unfollowed = "info: Cannot interpret this part of the recipe: safe …";

  test.each([
    { name: "an address", base: jinja, notes: [] },
    {
      name: "a secret that is piped in",
      base: withPipe(withToken("{{ join_token }}")),
      notes: [unfollowed, `${placeholders} join_token`],
    },
    {
      name: "a secret inside piped data",
      base: withPipe(withToken("{{ vault.machine['join-token'] }}")),
      notes: [unfollowed, `${placeholders} vault`],
    },
    { name: "a variable for envsubst", base: edit(jinja, template, "https://192.0.2.10:6443", "$ENDPOINT"), notes: [] },
    { name: "a variable for envsubst in an image", base: edit(jinja, template, "v1.13.4", "$RELEASE"), notes: [] },
    {
      name: "a version from the shell",
      base: edit(jinja, template, "v1.13.4", "{{ ENV.RELEASE }}"),
      notes: [`${placeholders} RELEASE`],
    },
    {
      name: "a flag that nobody sets",
      base: edit(jinja, template, "cluster:", "{% if ENV.DEBUG %}\nnonsense: 1\n{% endif %}\ncluster:"),
      notes: ["info: No value was found for DEBUG, so templates see no value"],
    },
    {
      name: "a use for each patch",
      base: { ...jinja, "talos/spare.yaml": "machine:\n  time: { disabled: true }\n" },
      notes: ["info: No node uses talos/spare.yaml"],
    },
  ])("such as $name", async ({ base, notes }) => {
    expect(await diff(base, withSysctl(base))).toMatchObject({ conclusion: "success", nodes: [sysctlChange], notes });
  });

  test("such as topf's talosVersion and secrets bundle", async () => {
    const base = edit(topf, "talos/topf.yaml", "talosVersion: v1.13.4\n", "");
    expect(await diff(base, withSysctl(base, "talos/all/base.yaml"))).toMatchObject({
      conclusion: "success",
      nodes: [sysctlChange],
      notes: [expect.stringContaining("has no talosVersion")],
    });
  });

  test("it infers a role flag that a program computes", async () => {
    const computed = edit(jinja, "justfile", "minijinja-cli", "IS_WORKER=$(inventory {{ node }}) minijinja-cli");
    const branches = '{% if ENV.IS_WORKER == "true" %}\n    swappiness: "10"\n{% endif %}';
    const base = edit(computed, template, '    swappiness: "10"', branches);
    expect(await diff(base, withSysctl(base))).toMatchObject({ nodes: [sysctlChange], notes: [] });
  });

  test("it honours --autoescape", async () => {
    const recipe = edit(without(jinja, ".minijinja.toml"), "justfile", "--env", "--autoescape none -D disk=vda");
    const base = edit(recipe, template, "/dev/vda", "/dev/{{ disk }}");
    const { comment, notes } = await diff(base, edit(base, "justfile", "disk=vda", "disk=vdb"));
    expect(comment).toMatch(/\n\+disk: \/dev\/vdb\n/);
    expect(notes.join()).not.toContain("autoescape");
  });

  test("without a recipe, nothing says how a template is rendered, so its file is compared", async () => {
    const base = without(without(jinja, "justfile"), ".minijinja.toml");
    const result = await diff(base, edit(base, template, "/dev/vda", "/dev/{{ node_name }}"));
    expect(result).toMatchObject({ nodes: [], comment: expect.stringContaining("+disk: /dev/{{ node_name }}\n") });
  });

  test("a value that becomes unknown is a change, but no danger", async () => {
    const { nodes, notes } = await diff(jinja, edit(jinja, template, "192.0.2.10", "{{ ENV.VIP }}"));
    expect(nodes).toEqual(["fig cluster.controlPlane.endpoint"]);
    expect(notes.filter((note) => !note.startsWith("info"))).toEqual([]);
  });

  test.each(["ENV.GPU", "not ENV.GPU"])("an edit behind `if %s` is shown, whichever branch is taken", async (flag) => {
    const branch = `{% if ${flag} %}\n    hugepages: "1"\n{% endif %}\n    swappiness`;
    const base = edit(jinja, template, "    swappiness", branch);
    const { comment } = await diff(base, withSysctl(edit(base, template, 'hugepages: "1"', 'hugepages: "2"')));
    expect(comment).toMatch(/\n\+.*hugepages: "2"/);
    expect(await diff(base, withSysctl(base))).toMatchObject({ files: [] });
  });
});

describe("each side is understood on its own", () => {
  const two = { ...jinja, "talos/nodes/plum.yaml": workerFile("plum") };
  const placed = { ...jinja, "talos/nodes/fig.yaml": workerFile("fig", "192.0.2.11") };
  const withPlum = (files: Files, text: string) => ({
    ...without(files, "talos/nodes/fig.yaml"),
    "talos/nodes/plum.yaml": text,
  });
  const withPatch = {
    ...edit(jinja, "justfile", "-p @", "-p @talos/time.yaml -p @"),
    "talos/time.yaml": "machine:\n  time: { disabled: true }\n",
  };

  test.each([
    { name: "an added node", base: jinja, head: two, nodes: ["fig unchanged", "plum added"] },
    { name: "a removed node", base: two, head: jinja, nodes: ["fig unchanged", "plum removed"] },
    { name: "a renamed file", base: jinja, head: withPlum(jinja, workerFile("fig")), nodes: ["plum renamed"] },
    {
      name: "a new hostname",
      base: placed,
      head: withPlum(placed, workerFile("plum", "192.0.2.11")),
      nodes: ["plum renamed machine.network.hostname"],
    },
    {
      name: "a replaced node",
      base: placed,
      head: withPlum(placed, workerFile("plum", "192.0.2.12")),
      nodes: ["plum added", "fig removed"],
    },
    {
      name: "a renamed file next to an edit of the template",
      base: jinja,
      head: withSysctl(withPlum(jinja, workerFile("fig"))),
      nodes: ["plum renamed machine.sysctls.swappiness"],
    },
    { name: "a new patch in the recipe", base: jinja, head: withPatch, nodes: ["fig machine.time"] },
    {
      name: "a moved folder",
      base: jinja,
      head: moved(withSysctl(jinja), "talos/", "infra/os/"),
      nodes: [sysctlChange],
    },
    { name: "a renamed cluster", base: topf, head: topfIn("talos", "orchard"), nodes: ["fig cluster.clusterName"] },
    { name: "the first Talos commit", base: { "README.md": "" }, head: jinja, nodes: ["fig added"] },
    { name: "a removed cluster", base: topf, head: { "README.md": "" }, nodes: ["fig removed"] },
  ])("$name shows as what it is", async ({ base, head, nodes }) => {
    expect(await diff(base, head)).toMatchObject({ conclusion: "success", nodes });
  });

  test("a move from talhelper to topf compares the nodes' configs", async () => {
    const talconfig = `clusterName: garden
endpoint: https://192.0.2.10:6443
talosVersion: v1.13.4
kubernetesVersion: v1.35.2
nodes: [{ hostname: fig, ipAddress: 192.0.2.11, controlPlane: true, installDisk: /dev/vda }]
`;
    const { nodes, conclusion } = await diff({ "talos/talconfig.yaml": talconfig }, topf);
    expect(conclusion).toBe("success");
    expect(nodes).toEqual([expect.stringMatching(/^fig (?!added).*machine\.sysctls/)]);
  });

  test("clusters with the same node names keep their own sides", async () => {
    const base = { ...topfIn("east", "east"), ...topfIn("west", "west") };
    const head = {
      ...topfIn("north", "north"),
      ...withSysctl(topfIn("sunset", "west"), "sunset/all/base.yaml"),
      ...topfIn("east", "east"),
    };
    expect(await diffAll(base, head)).toMatchObject([
      { cluster: "east", nodes: ["fig unchanged"], files: [] },
      { cluster: "north", nodes: ["fig added"], files: [] },
      { cluster: "west", nodes: [sysctlChange], files: [] },
    ]);
  });

  test("a node that moves to another cluster isn't removed", async () => {
    const plum = "nodes:\n  - { host: plum, ip: 192.0.2.12, role: worker }\n";
    const both = { ...topfIn("east", "east"), ...edit(topfIn("west", "west"), "west/topf.yaml", ".11", ".21") };
    const withPlumIn = (folder: string) => edit(both, `${folder}/topf.yaml`, "nodes:\n", plum);

    const [east, west] = await diffAll(withPlumIn("east"), withPlumIn("west"));

    expect(east).toMatchObject({ nodes: ["fig unchanged"], files: [] });
    expect(east?.notes).toContain("info: Moved to the cluster west: plum");
    expect(west?.nodes).toContain("plum added");
  });

  test("a node isn't removed either if its new cluster is only compared by file", async () => {
    const plum = "nodes:\n  - { host: plum, ip: 192.0.2.12, role: worker }\n";
    const base = { ...edit(topf, "talos/topf.yaml", "nodes:\n", plum), "talos/node/plum/a.yaml": "machine: {}\n" };
    const west = edit(topfIn("west", "west"), "west/topf.yaml", "fig, ip: 192.0.2.11", "plum, ip: 192.0.2.12");

    expect(await diff(base, { ...topf, ...west })).toMatchObject({
      nodes: ["fig unchanged"],
      notes: expect.arrayContaining(["info: Moved to the cluster west: plum"]),
      files: expect.arrayContaining(["west/topf.yaml"]),
    });
  });

  const typed = (type: string) => jinja[template]?.replace("machine:\n", `machine:\n  type: ${type}\n`) ?? "";
  const guessed = {
    [template]: typed("controlplane"),
    "talos/nodes/worker/plum.yaml": "machine:\n  network: { hostname: plum }\n",
  };

  test("a guess that gives a worker the control plane's config falls back to the files", async () => {
    expect(await diff(guessed, withSysctl(guessed))).toMatchObject({
      conclusion: "success",
      nodes: [],
      files: [template],
    });
  });

  test.each([
    ["tofu/talos.tf", 'resource "talos_machine_secrets" "garden" {}\n'],
    ["build.py", 'run(["talosctl", "gen", "config", name, endpoint])\n'],
  ])("a move to or from %s doesn't pass for a removal or for new nodes", async (path, text) => {
    const expected = { nodes: [], files: expect.arrayContaining([path]) };
    expect(await diff(topf, { [path]: text })).toMatchObject(expected);
    expect(await diff({ [path]: text }, topf)).toMatchObject(expected);
  });

  test("without a known layout, the files are compared", async () => {
    const base = { "os/talos-patch.yaml": 'machine:\n  sysctls:\n    swappiness: "10"\n' };
    expect(await diff(base, withSysctl(base, "os/talos-patch.yaml"))).toMatchObject({
      conclusion: "success",
      nodes: [],
      files: ["os/talos-patch.yaml"],
    });
  });

  test("a whole config in a file shows its version, but not its token", async () => {
    const config = "version: v1alpha1\nmachine:\n  type: worker\n  token: k3j4h5.a8s7d6f5g4h3j2k1\n";
    const { comment } = await diff({}, { "talos/worker.yaml": config });

    expect(comment).toContain("+version: v1alpha1");
    expect(comment).not.toContain("k3j4h5");
  });

  test("a recipe that doubles a text without end is survived", async () => {
    const script = `a=x\n${'a="$a$a$a$a$a$a$a$a"\n'.repeat(12)}talosctl apply-config -f "$a"\n`;
    const { conclusion, comment } = await diff(jinja, { ...withSysctl(jinja), "apply.sh": script });
    expect(conclusion).toBe("neutral");
    expect(comment).toMatch(/\n\+.*swappiness: "20"/);
  });

  test("a recipe with nested loops still gets its diff for each node", async () => {
    const loops = "for a in 1 2 3 4 5 6 7 8 9; do\n".repeat(12);
    const script = `${loops}talosctl apply-config -f "$a"\n${"done\n".repeat(12)}`;
    expect(await diff(jinja, { ...withSysctl(jinja), "apply.sh": script })).toMatchObject({ nodes: [sysctlChange] });
  });

  test.each(["sed s/KEY/@/", "yq '.machine.token = \"@\"'"])(
    "an edit of the step %s is shown, without its text",
    async (step) => {
      const files = (word: string) => edit(jinja, "justfile", "| talosctl", `| ${step.replace("@", word)} | talosctl`);

      for (const head of [files("medlar"), withSysctl(files("medlar"))]) {
        const result = await diff(files("quince"), head);
        expect(result.files).toEqual(["justfile"]);
        expect(result.comment).not.toMatch(/quince|medlar/);
      }
    },
  );

  test.each([
    "gsed -i s/KEY/medlar/ worker.yaml",
    "yq -i '.machine.env.PIN = \"medlar\"' worker.yaml",
    'if [ -n "$X" ]; then talosctl machineconfig patch worker.yaml -p "machine: {env: {PIN: medlar}}" -o worker.yaml; fi',
  ])("the files are compared, and the step isn't quoted: %s", async (step) => {
    const files = (name: string) => ({
      "talos/generate.sh": `talosctl gen config orchard https://192.0.2.10:6443 --config-patch @all.yaml\n${step}\n`,
      "talos/all.yaml": `machine:\n  certSANs: [${name}]\n`,
    });

    const result = await diff(files("fig"), files("quince"));

    expect(result).toMatchObject({ nodes: [], files: ["talos/all.yaml"] });
    expect(JSON.stringify(result)).not.toContain("medlar");
  });

  test("an edit of another recipe is no change", async () => {
    const head = { ...jinja, justfile: `${jinja["justfile"]}\nlint:\n    yamllint .\n` };
    expect(await diff(jinja, head)).toMatchObject({ files: [] });
  });

  test("a flood of clusters gets one plan", async () => {
    const head = Object.assign(
      {},
      ...Array.from({ length: 21 }, (_, index) => topfIn(`site-${index}`, `site-${index}`)),
    );
    expect(await diffAll({}, head)).toMatchObject([{ nodes: [] }]);
  });

  test("a detected cluster never gets a live plan", async () => {
    const files = memoryFiles(topf);
    const pairs = await pairClusters({ base: files, head: files }, { selectors, signal });
    const plans = pairs.map(({ cluster }) =>
      planChanges({ cluster, files, selectors, command: "diff all" }, {}, { signal }),
    );
    await expect(Promise.all(plans)).rejects.toThrow("detected cluster");
  });
});

describe("red means that the pull request breaks something", () => {
  const withTypo = (files: Files, key = "sysctl") => edit(files, template, "  install:", `  ${key}: {}\n  install:`);
  const unparsable = edit(jinja, template, "/dev/vda", "{{ 1 +");
  const brokenTopf = edit(topf, "talos/topf.yaml", "nodes:", "nodes: [");

  test.each([
    { name: "a new typo", base: jinja, head: withTypo(jinja) },
    { name: "a second typo", base: withTypo(jinja), head: withTypo(withTypo(jinja), "kublet") },
    { name: "a broken template", base: jinja, head: edit(jinja, template, "/dev/vda", "[") },
    {
      name: "a repeated key next to a new unknown value",
      base: jinja,
      head: edit(jinja, template, '"10"', '"{{ ENV.NEW }}"\n    swappiness: "20"'),
    },
    {
      name: "a wrong indentation next to a new unknown value",
      base: jinja,
      head: edit(jinja, template, '"10"', '"{{ ENV.NEW }}"\n   pages: "20"'),
    },
    { name: "broken Jinja syntax", base: jinja, head: unparsable },
    {
      name: "a broken new node",
      base: jinja,
      head: { ...jinja, "talos/nodes/plum.yaml": `${workerFile("plum")}  x: [` },
    },
    {
      name: "a file that stops the boot",
      base: jinja,
      head: edit(jinja, template, "  install:", "  files: [{ op: create, path: /etc/motd, content: hi }]\n  install:"),
    },
    { name: "a broken topf.yaml", base: topf, head: brokenTopf },
    { name: "broken template settings", base: jinja, head: { ...jinja, ".minijinja.toml": "autoescape =" } },
  ])("such as $name", async ({ base, head }) => {
    expect(await diff(base, head)).toMatchObject({ conclusion: "failure", isBroken: true });
  });

  describe("if only the install image names the Talos version", () => {
    const onOldImage = edit(jinja, template, "v1.13.4", "v1.11.3");
    const withOom = (files: Files) => ({
      ...files,
      [template]: `${files[template]}---\napiVersion: v1alpha1\nkind: OOMConfig\nsampleInterval: 5s\n`,
    });
    const kubelet = "  kubelet: { image: ghcr.io/siderolabs/kubelet:v1.36.0 }\n  install:";

    test.each([
      { head: withOom(onOldImage), note: "warning: OOMConfig needs Talos 1.12" },
      { head: edit(onOldImage, template, "  install:", kubelet), note: "warning: The config has Kubernetes 1.36" },
    ])("the nodes may be newer: $note", async ({ head, note }) => {
      expect(await diff(onOldImage, head)).toMatchObject({
        conclusion: "success",
        notes: expect.arrayContaining([expect.stringContaining(note)]),
      });
    });

    test("an image that the pull request sets is believed", async () => {
      expect(await diff(withOom(jinja), withOom(onOldImage))).toMatchObject({ conclusion: "failure" });
    });
  });

  describe("with topf and Talos 1.14", () => {
    const upgraded = (files: Files) => edit(files, "talos/topf.yaml", "v1.13.4", "v1.14.0");
    const warning = expect.stringContaining("warning: This diff keeps the config format of Talos 1.13");

    test("patches in the older form get a warning, and a diff in that form", async () => {
      expect(await diff(topf, upgraded(topf))).toMatchObject({
        conclusion: "success",
        nodes: ["fig machine.install.image"],
        comment: expect.stringContaining("keeps the config format"),
        notes: expect.arrayContaining([warning]),
      });
    });

    test("a later change keeps that form, and doesn't repeat the warning", async () => {
      const { nodes, notes } = await diff(upgraded(topf), withSysctl(upgraded(topf), "talos/all/base.yaml"));

      expect(nodes).toEqual([sysctlChange]);
      expect(notes).toEqual([]);
    });

    test("a typo is still red", async () => {
      const head = edit(upgraded(topf), "talos/all/base.yaml", "sysctls", "sysctl");
      expect(await diff(topf, head)).toMatchObject({ conclusion: "failure" });
    });

    test.each([
      ["v1.14.0", "v1.15.0", "cluster: { etcd: { advertisedSubnets: [192.0.2.0/24] } }", "1.14"],
      ["v1.15.0", "v1.99.0", "machine: { sysctls: { a: b } }", "1.15"],
    ])("from %s to %s, the diff keeps the form that it can build", async (from, to, patch, form) => {
      const on = (version: string) => ({
        ...edit(topf, "talos/topf.yaml", "v1.13.4", version),
        "talos/all/base.yaml": patch,
      });
      const comment = expect.stringContaining(`keeps the config format of Talos ${form}`);
      expect(await diff(on(from), on(to))).toMatchObject({ conclusion: "success", comment });
    });

    test("an older patch is red if the base has the new form", async () => {
      const install = "apiVersion: v1alpha1\nkind: UnattendedInstallConfig\n$patch: delete\n";
      const base = { ...upgraded(topf), "talos/all/base.yaml": install };
      const head = { ...base, "talos/all/base.yaml": "machine:\n  nodeLabels: { bed: north }\n" };
      expect(await diff(base, head)).toMatchObject({ conclusion: "failure" });
    });
  });

  test("a Kubernetes version that lacks a feature gate of the config is red", async () => {
    const gate = "machine:\n  kubelet: { extraConfig: { featureGates: { CSIMigrationPortworx: true } } }\n";
    const base = { ...topf, "talos/all/gate.yaml": gate };
    const head = edit(base, "talos/topf.yaml", "v1.35.2", "v1.36.1");
    expect(await diff(base, head)).toMatchObject({ conclusion: "failure" });
    expect(await diff(base, without(head, "talos/all/gate.yaml"))).toMatchObject({ conclusion: "success" });
  });

  test("an error of the base is only a note, also for a new node", async () => {
    const base = withTypo(jinja);
    expect(await diff(base, { ...withSysctl(base), "talos/nodes/plum.yaml": workerFile("plum") })).toMatchObject({
      conclusion: "success",
      isBroken: false,
      nodes: [sysctlChange, "plum added"],
      notes: expect.arrayContaining(["info: Already in the base: machine.sysctl is an unknown key"]),
    });
  });

  test.each([
    { name: "both sides are broken", base: unparsable, head: withSysctl(unparsable), note: "on the base either" },
    { name: "a template is repaired", base: unparsable, head: jinja, note: "This change repairs fig" },
    { name: "topf.yaml is repaired", base: brokenTopf, head: topf, note: "This change repairs fig" },
    {
      name: "a feature of Jinja is missing",
      base: jinja,
      head: edit(jinja, template, "version:", "{% macro disk() %}vda{% endmacro %}\nversion:"),
      note: "talos-chatops can't build fig",
    },
    {
      name: "an unknown value decides whether a key is repeated",
      base: jinja,
      head: edit(jinja, template, '"10"', '"{{ ENV.A }}"\n{% if ENV.B != "a" %}\n    swappiness: "20"\n{% endif %}'),
      note: "talos-chatops can't build fig",
    },
    {
      name: "an unknown value is calculated with",
      base: jinja,
      head: edit(jinja, template, '"10"', '"{{ ENV.PAGES | int * 2 }}"'),
      note: "talos-chatops can't build fig",
    },
  ])("the files are compared instead if $name", async ({ base, head, note }) => {
    expect(await diff(base, head)).toMatchObject({
      isBroken: false,
      nodes: [],
      files: [expect.stringMatching(/^talos\//)],
      notes: expect.arrayContaining([expect.stringContaining(note)]),
    });
  });
});
