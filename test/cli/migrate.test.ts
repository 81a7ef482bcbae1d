import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { PassThrough } from "node:stream";
import { text as readStream } from "node:stream/consumers";
import { describe, expect, onTestFinished, test } from "vitest";
import { parse } from "yaml";
import { startExampleCluster } from "../../playground/example-cluster.ts";
import { run as init } from "../../src/cli/commands/init.ts";
import { run as migrate } from "../../src/cli/commands/migrate.ts";
import { run as render } from "../../src/cli/commands/render.ts";
import { run as validate } from "../../src/cli/commands/validate.ts";
import { readCommandLine } from "../../src/cli/program.ts";
import { createOutput } from "../../src/cli/terminal/output.ts";
import { compareConfigs } from "../../src/diff/compare-configs.ts";
import { parseMachineConfig } from "../../src/talos/tree/machine-config.ts";
import { callCli } from "../support/call-cli.ts";
import { cloneForSetup, textsOf } from "../support/clone-for-setup.ts";
import { calm, startTestGitHub } from "../support/github.ts";
import { readFolder } from "../support/render-repository.ts";
import { talhelperFixture as fixture } from "../support/talhelper-repository.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";
import { watchCluster } from "../support/watch-cluster.ts";

const [settings, talconfig, talenv] = [".github/talos-chatops.yaml", "talos/talconfig.yaml", "talos/talenv.yaml"];
const withKey = { SOPS_AGE_KEY_FILE: resolve("examples/secrets/age.txt") };
const edited = (path: string, from: string | RegExp, to: string) => ({
  ...fixture,
  [path]: `${fixture[path]}`.replace(from, () => to),
});
const small = (more = "") =>
  edited(
    talconfig,
    /^.*/s,
    `clusterName: lab
talosVersion: v1.11.5
kubernetesVersion: v1.34.1
endpoint: https://192.0.2.1:6443
nodes: [{ hostname: m1, ipAddress: 192.0.2.1, controlPlane: true, installDisk: /dev/sda }]
${more}`,
  );

async function cli(directory: string, line: string, environment: Record<string, string> = withKey) {
  const invocation = readCommandLine(line.split(" "), 100);
  const run = { init, migrate, render, validate }[line.replace(/ .*/, "")];
  if (invocation.kind !== "run" || run === undefined) throw new Error(line);
  const [stdout, stderr] = [new PassThrough(), new PassThrough()];
  const output = createOutput({
    stdout,
    stderr,
    environment,
    color: false,
    json: line.includes("--json"),
    verbose: false,
  });
  const code = await run({
    ...invocation,
    output,
    environment,
    directory,
    stdin: process.stdin,
    ...calm,
    deferInterrupt: () => calm.signal,
  });
  return { code, stdout: await readStream(stdout.end()), stderr: await readStream(stderr.end()) };
}

function edit(root: string, path: string, from: string, to: string): void {
  writeFileSync(join(root, path), readFileSync(join(root, path), "utf8").replace(from, to));
}

describe("talos-chatops migrate, from talhelper", () => {
  test.each(["v1.11", "v1.13"])("renders what talhelper generates for %s, and stays valid on 1.14", async (version) => {
    const root = await temporaryFolder(edited(talenv, "v1.13", version));
    expect(await cli(root, "migrate --offline")).toMatchObject({ code: 0 });
    const read = (text = "") =>
      parseMachineConfig(text.replace(/^ +(crt|key|id|secret|token|secretboxEncryptionSecret): .*\n/gm, ""), {
        file: "",
      });
    for (const node of ["m1", "w1"]) {
      const { stdout } = await cli(root, `render ${node} --show-secrets`);
      expect(
        compareConfigs(read(stdout), read(fixture[`${version}/${node}.yaml`])).flatMap(({ changes }) => changes),
      ).toEqual([]);
    }
    edit(root, "talos/topf.yaml", `${version}.5`, "v1.14.1");
    expect(await cli(root, "validate")).toMatchObject({ code: 0 });
    expect((await cli(root, "render m1")).stdout).not.toContain(`${version}.5`);
  });

  test("keeps comments, names and SOPS files, and needs no key", async () => {
    const root = await temporaryFolder(fixture);
    expect(await cli(root, "migrate", {})).toMatchObject({
      code: 0,
      stderr: expect.stringMatching(/only by name.*Not compared .* nodes/s),
    });
    const files = readFolder(root);
    expect(files).toMatchObject(fixture);
    const added = Object.entries(files)
      .flatMap(([path, text]) => (path in fixture ? [] : text))
      .join("");
    for (const comment of Object.values(fixture).join("").match(/# .*/g) ?? []) expect(added).toContain(comment);
    expect(added).toContain(fixture["talos/patches/proxy.sops.yaml"]);
    expect(added).toContain("registry.{{ .Data.DOMAIN }}/kubelet:{{ .KubernetesVersion }}");
    expect(files["talos/topf.yaml"]).toMatch(/# renovate.*\ntalosVersion: v1.13.5/);
  });

  test("--check writes nothing, and later proves the files on disk", async () => {
    const root = await temporaryFolder(small());
    expect(await cli(root, "migrate --check")).toMatchObject({
      code: 0,
      stdout: expect.stringContaining("m1: identical"),
    });
    expect(readFolder(root)).toEqual(small());
    await cli(root, "migrate");
    edit(root, "talos/node/m1/01-install-disk.yaml", "sda", "sdb");
    expect(await cli(root, "migrate --check")).toMatchObject({
      code: 1,
      stderr: expect.stringContaining("machine.install.disk is changed"),
    });
  });

  test("turns JSON patches into merge patches", async () => {
    const root = await temporaryFolder(
      small(`controlPlane:
  patches:
    - |-
      - { op: remove, path: /cluster/apiServer/admissionControl }
      - { op: replace, path: /cluster/apiServer/certSANs, value: [other] }
      - { op: replace, path: /cluster/discovery/enabled, value: false }`),
    );
    await cli(root, "migrate");
    const { cluster } = parse((await cli(root, "render m1")).stdout);
    expect(cluster).toMatchObject({ apiServer: { certSANs: ["other"] }, discovery: { enabled: false } });
    expect(cluster.apiServer).not.toHaveProperty("admissionControl");
  });

  test("keeps an AES-CBC key, and a bundle's variables", async () => {
    const bundle = `${fixture["talos/talsecret.sops.yaml"]}`
      .replace(/^sops:.*/ms, "")
      .replace("secretbox", "aescbc")
      .replace(/(\w+): ENC.*/g, "$1: $$MY_$1");
    const root = await temporaryFolder({ ...small(), "bundle.yaml": bundle });
    await cli(root, "migrate --secret-file bundle.yaml");
    expect((await cli(root, "render m1 --keep-references")).stdout).toContain(
      "aescbcEncryptionSecret: ref+env://MY_aescbcencryptionsecret+",
    );
    expect(await cli(root, "validate")).toMatchObject({ code: 0 });
  });

  test("keeps the settings from init, and avoids existing folders", async () => {
    const root = await temporaryFolder({ ...small(), "talos/all/other.yaml": "debug: true" });
    await cli(root, "init");
    edit(root, settings, "talos-lab", "protected");
    expect(await cli(root, "migrate")).toMatchObject({ code: 0 });
    expect(parse(readFileSync(join(root, settings), "utf8")).clusters).toEqual({
      lab: expect.objectContaining({ environment: "protected", config: { topf: "talos/topf.yaml" } }),
    });
  });

  test.each([
    [
      "several problems",
      small("patches:\n- '@gone.yaml'\n- '@/etc/passwd'"),
      /no such file .*:7\).*outside the repository .*:8\)/s,
    ],
    ["Talos 1.14", edited(talenv, "v1.13", "v1.14"), /No talhelper release.*talconfig.yaml:2/],
    ["a template", small("patches:\n- |\n  debug: {{ .ConfigDebug }}"), /this template .*talconfig.yaml:8/],
    ["an invalid config", small("patches:\n- |\n  machine: { sysctl: {} }"), /sysctl.*talconfig.yaml:8/],
    [
      "a value that topf rewrites",
      small("patches:\n- |\n  machine: { nodeLabels: { a: 1.10 } }"),
      /nodeLabels.a is changed.*talconfig.yaml:8/,
    ],
    ["a secret that talhelper changes", small("domain: $ODD"), /special characters .*talenv.sops.yaml:3/],
    ["a secret as a key", small("patches:\n- |\n  machine: { sysctls: { $DOMAIN: a } }"), /key.*talconfig.yaml:8/],
    ["folded text with indentation", small("domain: >\n  a\n    b"), /adds empty lines.*talconfig.yaml:6/],
    ["a leading empty line", small('controlPlane: { nodeAnnotations: { a: "\\nb" } }'), /drop the empty line.*:6/],
    ["a number as a key", small("controlPlane: { nodeLabels: { 1.0: a } }"), /rewrite this key.*:6/],
    ["a file that Git ignores", { ...small(), ".gitignore": "talenv.yaml" }, /Git ignores talos\/talenv.yaml/],
  ])("refuses %s, and writes nothing", async (_, files, message) => {
    const root = await temporaryFolder(files);
    execFileSync("git", ["init", "-q", root]);
    const before = readFolder(root);
    expect(await cli(root, "migrate")).toMatchObject({ code: 1, stderr: expect.stringMatching(message) });
    expect(readFolder(root)).toEqual(before);
  });

  test("removes its files if one can't be written", async () => {
    const files = { ...small(), "talos/node": "in the way" };
    const root = await temporaryFolder(files);
    await expect(cli(root, "migrate")).rejects.toMatchObject({ code: "input_invalid" });
    expect(readFolder(root)).toEqual(files);
  });

  test("opens a pull request, and leaves the working tree alone", async () => {
    const github = await startTestGitHub();
    const repository = github.world.addRepository("acme/lab", { files: fixture });
    const { root, environment } = await cloneForSetup({ ...github, repository });
    const { stdout } = await cli(root, "migrate --pull-request --json", { ...environment, ...withKey });
    expect(JSON.parse(stdout)).toMatchObject({ pullRequest: expect.stringContaining("/pull/1") });
    for (const issue of repository.issues.values()) github.world.mergePullRequest(issue, "alice");
    expect(Object.keys(textsOf(repository))).toEqual(expect.arrayContaining(["talos/topf.yaml", settings]));
    expect(
      Object.entries(textsOf(repository))
        .filter(([path]) => !(path in fixture))
        .join(),
    ).not.toMatch(/example-(vpn|proxy)/);
    expect(readFolder(root)).toEqual(fixture);
  });

  test("shows how the live nodes differ", async () => {
    const [root, directory] = [await temporaryFolder(small()), await temporaryFolder(small("domain: other.local"))];
    await cli(root, "migrate");
    const { simulated } = await startExampleCluster({
      root,
      secrets: resolve("examples/secrets"),
      speed: 1000,
      ...calm,
    });
    onTestFinished(watchCluster(simulated));
    const environment = { ...withKey, TALOSCONFIG: join(root, "talosconfig") };
    writeFileSync(environment.TALOSCONFIG, simulated.talosconfig);
    expect(await cli(root, "migrate --check", environment)).toMatchObject({ code: 0, stderr: "" });
    expect(await callCli(["migrate"], { directory, environment })).toMatchObject({
      code: 2,
      stdout: expect.stringContaining("other.local"),
    });
  });
});

describe("talos-chatops migrate, from one document", () => {
  const base = `version: v1alpha1
machine:
  type: {{ ENV.ROLE }}
  ca: { crt: op://lab/os/crt{% if ENV.ROLE != "worker" %}, key: op://lab/os/key{% endif %} }
  install: { disk: /dev/sda }
  network:
    # the router
    nameservers: [192.0.2.53]
  features:
    kubePrism:
      enabled: false
cluster:
  controlPlane: { endpoint: "https://192.0.2.1:6443" }
  network: { cni: { name: none }, dnsDomain: lab }
  {% if ENV.ROLE != "worker" %}
  coreDNS:
    disabled: true # from Helm
  {% endif %}
`;
  const start = (talosVersion: string) => {
    const nodes = { m1: { role: "controlplane", address: "192.0.2.1" }, w1: { role: "worker", address: "192.0.2.2" } };
    const config = { base: "base.yaml.j2", variables: { ROLE: "{{ node.role }}" } };
    return temporaryFolder({
      ".minijinja.toml": 'autoescape = "none"\nenv = true\ntrim-blocks = true\nlstrip-blocks = true',
      "base.yaml.j2": base,
      [settings]: JSON.stringify({ clusters: { lab: { talosVersion, config, nodes } } }),
    });
  };

  test("moves fields with their comments and conditions, and lists those that stay", async () => {
    const root = await start("v1.14.1");
    expect(await cli(root, "migrate")).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(/m1: equivalent.*KubeCoreDNSConfig replaces cluster.coreDNS.disabled/s),
      stderr: expect.stringMatching(/kubePrism.enabled isn't moved.*j2:11\).*cni.name isn't moved.*j2:14\)/s),
    });
    expect(readFolder(root)["base.yaml.j2"]).toContain(`dnsDomain: lab }
---
apiVersion: v1alpha1
kind: ResolverConfig
# the router
nameservers: [{ address: 192.0.2.53 }]
{% if ENV.ROLE != "worker" %}
---
apiVersion: v1alpha1
kind: KubeCoreDNSConfig
enabled: false # from Helm
{% endif %}
`);
    expect((await cli(root, "migrate")).stdout).toContain("Nothing was written");
  });

  test("writes only the documents that the Talos version has", async () => {
    const root = await start("v1.13.5");
    await cli(root, "migrate");
    expect(readFolder(root)["base.yaml.j2"]?.match(/kind: .*/g)).toEqual(["kind: ResolverConfig"]);
  });
});

test("migrate reads the env files that the settings name", async () => {
  const root = await temporaryFolder({
    ...small("patches: [\"machine: { env: { https_proxy: 'http://$HOST:$PORT' } }\"]"),
    "talos/op.env": 'HOST="op://Home Lab/proxy/host"\nPORT=8080\n',
  });
  for (const line of ["init", "migrate"]) await cli(root, line);

  expect(readFileSync(join(root, settings), "utf8")).toContain("topf.yaml");
  expect(JSON.stringify(await cli(root, "render m1 --keep-references --show-secrets"))).toContain(
    "op://Home%20Lab/proxy/host+:8080",
  );
});
