/** End to end: the life of the example cluster, from empty machines to a restore after two of them were lost. */

import { once } from "node:events";
import { appendFile, readFile, writeFile } from "node:fs/promises";
import { delimiter, join } from "node:path";
import { generateIdentity, identityToRecipient } from "age-encryption";
import { expect, onTestFinished, test } from "vitest";
import { playgroundStore } from "../../playground/start-playground.ts";
import { simulatedHelmPath } from "../../simulators/helm/programs.ts";
import { changesCluster } from "../../simulators/invariants/lock-invariants.ts";
import { asObject } from "../../simulators/kubernetes/objects/json.ts";
import type { SimulatedCluster } from "../../simulators/talos/start-simulated-cluster.ts";
import { type StageName, stageNames } from "../../src/chatops/command.ts";
import { startCli } from "../support/run-cli.ts";
import { startChatops } from "../support/start-chatops.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";
import { startWhole, type WholeScene } from "../support/whole-scene.ts";

const names = ["talos-m01", "talos-m02", "talos-m03"];
const releases = ["cilium", "coredns", "spegel", "cert-manager", "external-secrets", "flux-operator", "flux-instance"];
const bootstrap = "bootstrap --yes --confirm main";

test("the CLI builds a cluster despite a kill in every stage, and recovers lost nodes", async () => {
  const scene = await startWhole({
    empty: true,
    speed: 100,
    violations: ["control-planes-down", "quorum-lost"],
  });
  const { cluster } = scene;
  const cli = await openCli(scene);

  const plan = await cli.run("bootstrap --dry-run", 2);
  expect(plan).toMatch(new RegExp(stageNames.map((name, index) => `${index + 1}  ${name} `).join(".*"), "s"));
  expect(plan).toMatch(/talos-m03 [^\n]*\/dev\/.*└─ kube-system\/coredns/s);
  await buildWithKills(cluster, cli);
  expect(callsOf(cluster)).toEqual([...names.map((name) => `ApplyConfiguration ${name}`), "Bootstrap talos-m01"]);
  expect(await readFile(cli.kubeconfig, "utf8")).toContain(cluster.kubernetes.endpoint);
  await expectComplete(scene);
  expect(await cli.run("bootstrap --dry-run --json")).toMatch(/"changed": ?false/);

  expect(cluster.invariants.violations).toEqual([]);

  cluster.kubernetes.createNamespace("before-snapshot");
  for (const node of cluster.nodes.slice(0, 2)) node.swapMachine();
  await scene.until(() => cluster.nodes.every(({ machine }) => machine.apiUp));
  expect(await cli.run(bootstrap, 1)).toContain("etcd_quorum_lost");
  await cli.run("etcd snapshot --yes");
  await cli.run("restore latest --yes --confirm main");
  await expectComplete(scene);
  const namespaces = cluster.kubernetes.list("namespaces").map(({ metadata }) => metadata.name);
  expect(namespaces.filter((name) => name.endsWith("-snapshot"))).toEqual(["before-snapshot"]);
  expect(callsOf(cluster).filter((call) => call.startsWith("Bootstrap"))).toHaveLength(2);

  const secrets = Object.values<string>(JSON.parse(await readFile("examples/secrets/talos.json", "utf8")));
  expect([...secrets, "client-key-data"].filter((secret) => cli.transcript().includes(secret))).toEqual([]);
}, 900_000);

test("the bot builds a cluster after an approval, and shows all stages in one comment", async () => {
  const scene = await startWhole({ empty: true, speed: 100 });
  scene.world.setRole(scene.repository, "alice", "admin");
  const stages = stageNames.slice(0, 6);
  const comment = scene.say(`/talos bootstrap ${stages.join(" ")} --confirm main`);
  await scene.inReview(comment);
  expect(scene.cluster.writes()).toEqual([]);
  await scene.approve(comment);
  expect(await scene.concluded(comment), scene.answersTo(comment).join()).toBe("success");
  expect(scene.answersTo(comment)[0]).toMatch(/talos-m03 .*\/dev\//);
  expect(scene.answersTo(comment)).toEqual([
    expect.stringMatching(new RegExp(stages.map((name) => `\\| \`${name}\` \\| (✅|🟢).*\n`).join(""))),
  ]);
  expect(await scene.answered(scene.say("/talos kubeconfig"))).toContain("talos-chatops kubeconfig");
  expect(scene.cluster.etcd.voters).toHaveLength(3);
  scene.expectNoSecrets();
});

test("a dispatch shows the plan, with the order of the apps", async () => {
  const { jobs } = await (await startChatops()).dispatch({ command: "bootstrap talos apps --dry-run" });
  expect(jobs.map(({ step }) => step?.summary).join()).toMatch(/`talos` \| 🟢.*```mermaid\nflowchart.*n0 --> n1/s);
});

/** A fault holds each stage, so that the kill lands in it on a machine of any speed. */
async function buildWithKills(cluster: SimulatedCluster, cli: Cli): Promise<void> {
  const { kubernetes } = cluster;
  const first = cluster.node("talos-m01");
  const killIn = async (stage: StageName, detail: string, reached?: Promise<unknown>) => {
    const running = cli.start(bootstrap);
    await running.shows(new RegExp(`\n${stage}: ${detail}`), reached);
    expect(await running.kill()).not.toContain(`\n${stage}: done`);
    expireLock(cluster);
  };
  const killAtWrite = async (stage: StageName, resource: string) => {
    kubernetes.addFault({ kind: "hang", verbs: ["create", "patch"], resources: [resource], except: ["talos-chatops"] });
    const reached = new Promise((resolve) =>
      kubernetes.log.onRequest((request) => changesCluster(request) && request.resource === resource && resolve(true)),
    );
    await killIn(stage, "", reached);
    kubernetes.repair();
  };

  const secondConfig = Promise.withResolvers<void>();
  cluster.node("talos-m02").beforeCall("ApplyConfiguration", 1, () => new Promise(() => secondConfig.resolve()));
  await killIn("talos", ".*talos-m02", secondConfig.promise);

  // While the node pulls etcd's image, it looks as if it still waited for a bootstrap.
  first.beforeCall("Bootstrap", 1, () => first.setFault({ kind: "pull-fails" }));
  for (const _ of ["sends the call", "only waits"]) await killIn("kubernetes", "talos-m01: .*Preparing");
  first.repair("pull-fails");

  const repairNodes = kubernetes.addFault({ kind: "reset", resources: ["nodes"] });
  await killIn("kubeconfig", secondLine("kubeconfig"));
  repairNodes();
  kubernetes.addFault({ kind: "reset", resources: ["pods"] });
  await killIn("wait", secondLine("wait"));
  kubernetes.repair();

  await killAtWrite("namespaces", "namespaces");
  expect(cli.transcript()).toMatch(new RegExp(`${names.join(", ")}: .*CNI`));
  await killAtWrite("resources", "secrets");
  await killAtWrite("crds", "customresourcedefinitions.apiextensions.k8s.io");
  await killAtWrite("apps", "daemonsets.apps");

  const setFlux = (status: string) => {
    for (const object of kubernetes.list("kustomizations")) {
      const {
        apiVersion = "",
        kind = "",
        metadata: { name, namespace = "" },
      } = object;
      kubernetes.apply({
        apiVersion,
        kind,
        metadata: { name, namespace },
        status: { conditions: [{ type: "Ready", status }] },
      });
    }
  };
  const releaseFlux = kubernetes.log.onRequest(
    ({ resource, verb }) => verb === "list" && resource.startsWith("kustomizations") && setFlux("False"),
  );
  await killIn("flux", "Kustomization");
  const last = cli.start(bootstrap);
  await last.shows(/\nflux: Kustomization/);
  releaseFlux();
  setFlux("True");
  expect(await last.closed, last.output()).toEqual([0, null]);
}

/** A stage's first line says that it has started, and the second what it waits for. */
const secondLine = (stage: StageName) => `.*\n${stage}: `;

/** Skips the minute for which a killed process keeps its lock. */
function expireLock({ kubernetes }: SimulatedCluster): void {
  const metadata = { name: "talos-chatops", namespace: "talos-chatops" };
  if (kubernetes.get("leases", metadata.name, metadata.namespace) === undefined) return;
  kubernetes.apply({
    apiVersion: "coordination.k8s.io/v1",
    kind: "Lease",
    metadata,
    spec: { renewTime: "2020-01-01T00:00:00.000000Z" },
  });
}

const callsOf = (cluster: SimulatedCluster) => cluster.writes().map(({ method, node }) => `${method} ${node}`);

function readyNodes({ kubernetes }: SimulatedCluster): readonly string[] {
  const isReady = ({ type, status }: Readonly<Record<string, unknown>>) => type === "Ready" && status === "True";
  const ready = kubernetes.list("nodes").filter((node) => Object(node["status"]).conditions.some(isReady));
  return ready.map(({ metadata }) => metadata.name).sort();
}

async function expectComplete({ cluster }: WholeScene): Promise<void> {
  expect(cluster.etcd.voters.map(({ name }) => name).sort()).toEqual(names);
  await expect.poll(() => readyNodes(cluster)).toEqual(names);
  const labels = cluster.kubernetes.list("secrets").map(({ metadata }) => asObject(metadata.labels));
  expect(labels.flatMap(({ status, name }) => (status === "deployed" ? [name] : [])).sort()).toEqual(
    releases.toSorted(),
  );
}

type Cli = Awaited<ReturnType<typeof openCli>>;

async function openCli({ cluster, root }: WholeScene) {
  const [HOME, key] = await Promise.all([temporaryFolder(), generateIdentity()]);
  const TALOSCONFIG = join(HOME, "talosconfig");
  await writeFile(TALOSCONFIG, cluster.talosconfig);
  const snapshots = { directory: join(HOME, "snapshots"), recipients: [await identityToRecipient(key)] };
  await appendFile(join(root, ".github/talos-chatops.yaml"), `    snapshots: ${JSON.stringify(snapshots)}\n`);
  const PATH = [simulatedHelmPath, process.env["PATH"]].join(delimiter);
  const environment = { ...playgroundStore, HOME, PATH, TALOSCONFIG, TALOS_SNAPSHOT_KEY: key };
  let transcript = "";
  const start = (line: string) => {
    const child = startCli(line.split(" "), { directory: root, environment });
    const offset = transcript.length;
    const output = () => transcript.slice(offset);
    for (const stream of [child.stdout, child.stderr]) {
      stream.setEncoding("utf8").on("data", (chunk: string) => {
        transcript += chunk;
      });
    }
    const closed = once(child, "close");
    const kill = () => {
      child.kill("SIGKILL");
      return closed.then(output);
    };
    onTestFinished(() => void kill());
    const shows = async (pattern: RegExp, reached?: Promise<unknown>) => {
      const shown = new Promise((resolve) => child.stderr.on("data", () => pattern.test(output()) && resolve(true)));
      await Promise.race([Promise.all([shown, reached]), closed]);
      expect(output()).toMatch(pattern);
    };
    return { closed, output, kill, shows };
  };
  const run = async (line: string, expectedCode = 0) => {
    const { closed, output } = start(line);
    expect((await closed)[0], output()).toBe(expectedCode);
    return output();
  };
  return { start, run, transcript: () => transcript, kubeconfig: join(HOME, ".kube", "config") };
}
