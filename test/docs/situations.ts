/** What must be true before a documented command can work. Add a row if a new command needs more than a running cluster. */
import { appendFile, readdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { resolve } from "node:path";
import { expect, onTestFinished } from "vitest";
import { adminPermissions } from "../support/clone-for-setup.ts";
import { startTestGitHub } from "../support/github.ts";
import { readFolder } from "../support/render-repository.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";
import type { Reader } from "./open-reader.ts";
import { nodeNames, settingsPath } from "./reader-files.ts";

interface Situation {
  /** Matches the line without the leading `talos-chatops`. The first matching row is used. */
  readonly when: RegExp;
  readonly given?: (reader: Reader, line: string) => unknown;
  /** Default: 0, or 2 with `--dry-run`. */
  readonly exitCode?: number;
}

export const placeholders: Readonly<Record<string, string>> = {
  NODE: "talos-w01",
  FILE: "base.yaml.j2",
  BASE: "base.yaml",
  "@PATCH": "@node.yaml",
  TALOS_VERSION: "v1.13.9",
  KUBERNETES_VERSION: "v1.34.1",
  "<name>": "main-20261123T031500Z",
  "<digest>": "3f9a1c2e77b04d58a6e1c90b52d7f843",
};

export const situations: readonly Situation[] = [
  {
    when: /^(alias|cd|node) |examples\//,
    given: ({ terminal, clone }) => Object.assign(terminal, { directory: clone }),
  },
  { when: /completion /, given: bashrc("fpath=(. .); mkdir -p ~/.config/fish/completions") },
  { when: /dmesg \| talos-chatops/, given: bashrc("talosctl() { echo 'a log line'; }") },
  { when: /\| gh secret set/, given: (reader) => bashrc("gh() { grep crt:; }")(reader) && reader.startCluster() },
  { when: /^(export|render|validate|schematic|redact|download-image)\b/ },
  { when: /^init\b/, given: ({ path }) => rm(path(settingsPath)), exitCode: 0 },
  { when: /^setup\b/, given: (reader) => onGitHub(reader).then(() => reader.startCluster()), exitCode: 0 },
  { when: /^renew\b/, given: withOwnAuthority },
  { when: /^uninstall\b/, given: (reader) => afterSetup(reader).then(() => reader.startCluster()), exitCode: 0 },
  { when: /^migrate\b/, given: withTalhelper },
  { when: /^doctor\b/, given: afterSetup },
  { when: /^git commit /, given: (reader) => reader.run(withLocalRemote) },
  { when: /^diff --base/, given: (reader) => reader.run(commitAll) },
  { when: /^diff\b/, given: behindGit, exitCode: 2 },
  {
    when: /^upgrade-k8s\b/,
    given: (reader) => reader.startCluster({ drift: { "talos-w01": { edits: [["v1.34.1", "v1.34.0"]] } } }),
  },
  { when: /^sync --exclude /, given: (reader) => behindGit(reader) },
  { when: /^(apply|upgrade|sync)\b/, given: behindGit },
  { when: /^rollback\b/, given: after("upgrade talos-m02 --version v1.13.9") },
  { when: /^unlock\b/, given: after("lock") },
  { when: /^abort\b/, given: runningOperation },
  { when: /^continue\b/, given: failedUpgrade },
  { when: /^bootstrap( talos| --|$)/, given: (reader) => reader.startCluster({ empty: true }) },
  { when: /^bootstrap kubeconfig/, given: (reader) => reader.startCluster() },
  { when: /^bootstrap kubernetes/, given: after("bootstrap talos", { empty: true }) },
  { when: /^bootstrap /, given: (reader) => reader.startCluster(), exitCode: 0 },
  { when: /^(join|replace) /, given: newMachine },
  { when: /^reset .*,u-local /, given: withUserVolume },
  { when: /^reset-cluster\b/, given: throughLastNode },
  // The reader only reaches the nodes through the endpoints, so the control plane can't be confirmed off.
  { when: /^shutdown-cluster(?! --dry-run)/, given: (reader) => reader.startCluster(), exitCode: 1 },
  { when: /^restore /, given: lostQuorum },
  { when: /./, given: (reader) => reader.startCluster() },
];

const commitAll =
  "git init -qb main && git add . && git -c user.name=ann -c user.email=ann@example.com commit -qm first";

const withLocalRemote = [
  "git config --global user.name ann && git config --global user.email ann@example.com",
  commitAll,
  "git init -q --bare ../origin.git && git remote add origin ../origin.git && git push -qu origin main",
].join(" && ");

function bashrc(text: string) {
  return ({ terminal }: Reader) => Object.assign(terminal, { bashrc: text });
}

async function runFirst(reader: Reader, command: string, exitCode = 0): Promise<void> {
  const { code, text } = await reader.run(`talos-chatops ${command}`);
  expect(code, text).toBe(exitCode);
}

function after(command: string, options = {}) {
  return (reader: Reader) => reader.startCluster(options).then(() => runFirst(reader, command));
}

const namedNode = (line: string) => nodeNames.find((name) => line.includes(name)) ?? "talos-w01";

function behindGit(reader: Reader, line = "") {
  return reader.startCluster({
    drift: { [namedNode(line)]: { version: "v1.13.7", edits: [["new-rack", "old-rack"]] } },
  });
}

async function withUserVolume(reader: Reader, line: string): Promise<void> {
  const volume = "{ apiVersion: v1alpha1, kind: UserVolumeConfig, name: local, provisioning: { maxSize: 1GiB } }";
  await appendFile(reader.path(`talos/nodes/${namedNode(line)}.yaml.j2`), `---\n${volume}\n`);
  await reader.startCluster();
}

async function failedUpgrade(reader: Reader): Promise<void> {
  const node = (await behindGit(reader)).node("talos-w01");
  node.setFault({ kind: "pull-denied" });
  await runFirst(reader, "upgrade talos-w01", 1);
  node.repair("pull-denied");
}

/** The node holds the call until the abort is in the Lease. */
async function runningOperation(reader: Reader): Promise<void> {
  const cluster = await reader.startCluster();
  const reached = Promise.withResolvers<void>();
  const lease = () => JSON.stringify(cluster.kubernetes.get("leases", "talos-chatops", "talos-chatops"));
  cluster.node("talos-w01").beforeCall("Shutdown", 1, () => {
    reached.resolve();
    return new Promise<void>((resolve) =>
      cluster.kubernetes.api.store.onChange(() => lease()?.includes("abort") && resolve()),
    );
  });
  const running = reader.run("talos-chatops shutdown talos-w01");
  onTestFinished(async () => void (await running));
  await Promise.race([reached.promise, running]);
}

/** At this speed, a wiped endpoint would be back before the simulator has closed its old connections. */
async function throughLastNode(reader: Reader): Promise<void> {
  const cluster = await reader.startCluster();
  await writeFile(
    reader.path("../talosconfig"),
    cluster.createTalosconfig({ endpoints: [cluster.node("talos-m03").endpoint] }),
  );
}

async function newMachine(reader: Reader, line: string): Promise<void> {
  const cluster = await reader.startCluster();
  const node = cluster.node(namedNode(line));
  node.swapMachine();
  await expect.poll(() => node.machine.apiUp).toBe(true);
  await expect.poll(() => JSON.stringify(cluster.kubernetes.get("nodes", node.name))).toContain("NodeStatusUnknown");
}

async function lostQuorum(reader: Reader, line: string): Promise<void> {
  const { nodes } = await reader.startCluster();
  for (const node of nodes.slice(1, 3)) node.swapMachine();
  await expect.poll(() => nodes.every(({ machine }) => machine.apiUp)).toBe(true);
  await runFirst(reader, "etcd snapshot");
  // A renamed snapshot loses its signature.
  if (line.includes("latest")) return;

  const [saved] = await readdir(reader.path("snapshots"));
  const [name] = /main-\w+/.exec(line) ?? [placeholders["<name>"]];
  await rename(reader.path(`snapshots/${saved}`), reader.path(`snapshots/${name}.db`));
}

/** The reader has copied diff-only.yaml, as in the README. So `setup` doesn't depend on the origin of this checkout. */
async function onGitHub(reader: Reader, files = reader.files) {
  const example = await readFile("examples/workflows/diff-only.yaml", "utf8");
  const workflow = example.replace(/uses: .*/, "uses: tools/talos-chatops@main");
  const { world, server, repository } = await startTestGitHub({
    files: { ...files, ".github/workflows/diff-only.yaml": workflow },
  });
  world.addRepository("tools/talos-chatops");
  for (const login of ["ann", "bob"]) world.setRole(repository, world.addUser(login).login, "admin");
  const token = world.addToken({
    actor: world.addUser("ann"),
    permissions: adminPermissions,
    repositories: [repository],
  });
  Object.assign(reader.terminal.environment, { GITHUB_API_URL: server.url, GITHUB_TOKEN: token.value });
  await reader.run(`${commitAll} && git remote add origin git@github.com:acme/home-ops.git`);
  return { world, repository };
}

async function withTalhelper(reader: Reader): Promise<void> {
  const secrets = await readFile("examples/topf/talos/secrets.sops.yaml", "utf8");
  const files = { ...readFolder("test/fixtures/talhelper"), "talos/talsecret.sops.yaml": secrets };
  reader.terminal.directory = await temporaryFolder(files);
  reader.terminal.environment = { HOME: reader.clone, SOPS_AGE_KEY_FILE: resolve("examples/secrets/age.txt") };
  await onGitHub(reader, files);
}

/** The simulated nodes have a new CA, so the repository's config must get it. */
async function withOwnAuthority(reader: Reader): Promise<void> {
  const { authority } = await reader.startCluster();
  const base = "talos/machineconfig.yaml.j2";
  const config = (reader.files[base] ?? "")
    .replace(btoa("certificate"), btoa(authority.certificate))
    .replace(btoa("private key"), btoa(authority.talosKey));
  await writeFile(reader.path(base), config);

  const { world, repository } = await onGitHub(reader, { ...reader.files, [base]: config });
  await runFirst(reader, "setup --reviewers none --backups none");
  for (const pull of repository.issues.values()) world.mergePullRequest(pull, "ann");
}

async function afterSetup(reader: Reader): Promise<void> {
  const { world, repository } = await onGitHub(reader);
  await runFirst(reader, "setup");
  for (const pull of repository.issues.values()) world.mergePullRequest(pull, "ann");
}
