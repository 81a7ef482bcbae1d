/**
 * The life of the example cluster, through the built CLI.
 *
 * Real: containerd and a kubelet on each node, their three static pods, etcd's data, CoreDNS, helm, helmfile and kubectl.
 * Simulated: Talos, etcd's membership and the image factory. Every image is busybox.
 * One bridge stands in for the pod network, and a nameserver outside the cluster for the DNS Service.
 * The test stands in for Flux: it writes a ready Kustomization while the last stage waits.
 */
import { join } from "node:path";
import { expect, test } from "vitest";
import { localChart } from "../../simulators/helm/programs.ts";
import { stageNames } from "../../src/chatops/command.ts";
import type { GateFinding } from "../../src/health/gate.ts";
import { variablesFile, variablesWith, withoutConfigs } from "../support/terraform-versions.ts";
import { files, type MachinesScene, startMachinesScene } from "./support/machines/machines-scene.ts";
import { expectTestPodsExpired, tryTestPods } from "./support/machines/try-test-pods.ts";

const names = ["talos-m01", "talos-m02", "talos-m03"];
const releases = ["cert-manager", "cilium", "coredns", "external-secrets", "flux-instance", "flux-operator", "spegel"];
const [oldTalos, newTalos] = ["v1.11.5", "v1.11.6"];

// The steps share one cluster, because to build it takes longest.
test("the CLI builds, changes, upgrades and restores a cluster with real kubelets", async () => {
  const scene = await startMachinesScene([oldTalos, newTalos]);

  await bootstrap(scene);
  await tryTestPods(scene);
  await revertCrashingScheduler(scene);
  await startWorkloads(scene);
  await scene.edit(files.template, oldTalos, newTalos);
  await drainNextToKubectl(scene);
  await runJobs(scene, "reboot talos-m02 --yes");
  await upgradeTheRest(scene);
  await expectTestedNodes(scene);
  await expectTestPodsExpired(scene);
  await restoreAfterLosingAll(scene);
}, 2_400_000);

async function bootstrap(scene: MachinesScene): Promise<void> {
  const { cli, machines, secretValues } = scene;
  const running = cli("bootstrap --yes --confirm main");
  // The stage's second line says that it waits.
  await running.shows(/^flux: .*\nflux: /m);
  await actAsFlux(scene);
  const output = await running.exits();

  expect(output.match(/^\w+(?=: done after)/gm)).toEqual(stageNames);
  expect(output).toMatch(new RegExp(`${names.join(", ")}: .*CNI`));
  expect(secretValues.filter((secret) => output.includes(secret))).toEqual([]);
  const { writes } = await machines.state();
  expect(writes).toEqual([...names.map((name) => `ApplyConfiguration ${name}`), "Bootstrap talos-m01"]);

  await expectComplete(scene);
  await expect.poll(() => cli("health").exits()).toBeTruthy();
  // With anything left to do, it would exit with 2.
  await cli("bootstrap --dry-run").exits(0);
}

async function actAsFlux({ kubectl }: MachinesScene): Promise<void> {
  const chart = localChart("flux-instance");
  await kubectl(`apply -f ${chart}/crds`).exits();
  await expect.poll(() => kubectl(`apply -n flux-system -f ${chart}/templates`).exits()).toContain("created");
}

/** Only the real scheduler knows that it no longer has this flag. */
async function revertCrashingScheduler(scene: MachinesScene): Promise<void> {
  const { cli, edit, machines } = scene;
  const scheduler = "kube-scheduler:v1.34.3\n    extraArgs:\n";
  const changes = [
    [files.template, scheduler, `${scheduler}      policy-config-file: policy.json\n`],
    // The operation waits this long for the pod to recover.
    [files.settings, "operations: {", "operations: { rebootTimeout: 1m,"],
  ] as const;
  for (const [path, from, to] of changes) await edit(path, from, to);
  const before = await machines.state();

  const output = await cli("apply all --yes").exits(1);

  expect(output).toContain("canary_failed");
  expect(output).toContain("unknown flag: --policy-config-file");
  const after = await machines.state();
  const written = after.writes.slice(before.writes.length).map((write) => write.split(" ")[1]);
  expect(new Set(written).size).toBe(1);
  expect(after.machines).toEqual(before.machines);
  const ready = await list(
    scene,
    "pods -n kube-system -l component=kube-scheduler",
    ".status.containerStatuses[0].ready",
  );
  expect(ready).toEqual(["true", "true", "true"]);

  for (const [path, from, to] of changes) await edit(path, to, from);
}

/** Each Job is a script for busybox. The check passes at once, because a second try would take half a minute. */
async function runJobs(scene: MachinesScene, command: string): Promise<void> {
  const { cli, edit, write, kubectl, machines, secretValues } = scene;
  const writeJob = (name: string, script: string) => {
    const containers = [{ name: "main", image: "app", command: ["sh", "-c", script] }];
    const job = { apiVersion: "batch/v1", kind: "Job", metadata: { name, namespace: "default" } };
    return write(`${name}.yaml`, JSON.stringify({ ...job, spec: { template: { spec: { containers } } } }));
  };
  const jobs = ["check", "before", "after"].map((when) => ({ file: `${when}.yaml`, when }));
  const settings = [`    jobs: ${JSON.stringify(jobs)}\n    factory:`, "    factory:"] as const;
  const secret = secretValues.find((value) => /^[\w.+/=-]{20,60}$/.test(value));
  await edit(files.settings, settings[1], settings[0]);
  await writeJob("check", "true");
  await writeJob("before", `echo no access with ${secret}; exit 3`);
  await writeJob("after", "echo flag unset");
  const before = await machines.state();

  const failed = await cli(command).exits(1);

  expect(failed).toMatch(/default\/before .*\b3\)/);
  expect(failed).toMatch(/\| no access with <\w+>/);
  expect(failed).toMatch(/job-after done.*: default\/after/);
  expect(failed).not.toContain("flag unset");
  expect((await machines.state()).machines).toEqual(before.machines);

  await writeJob("before", "echo flag set");
  expect(await cli("continue --yes").exits()).toMatch(/job-before done.*uncordon done.*job-after done/s);
  await expect.poll(() => kubectl("get jobs,pods -A -l talos-chatops/when").exits()).toContain("No resources found");
  await edit(files.settings, settings[0], settings[1]);
}

/** They all start on the last node. */
async function startWorkloads(scene: MachinesScene): Promise<void> {
  const { kubectl } = scene;
  await kubectl("cordon talos-m01 talos-m02").exits();
  await kubectl(`apply -f ${join(import.meta.dirname, "support/machines/workloads.yaml")}`).exits();

  const phases = ["Running", "Running", "Running", "Running", "Succeeded"];
  await expect.poll(() => list(scene, "pods", ".status.phase")).toEqual(phases);
  await expect.poll(() => list(scene, "pdb", ".status.currentHealthy")).toEqual(["1"]);
  await kubectl("uncordon talos-m01 talos-m02").exits();
}

async function drainNextToKubectl(scene: MachinesScene): Promise<void> {
  const { cli, kubectl } = scene;
  const listPods = () =>
    list(scene, "pods -A --field-selector spec.nodeName=talos-m03", ".metadata.name", ".metadata.uid");
  const before = await listPods();
  const drain = "drain talos-m03 --dry-run=server --ignore-daemonsets";

  const refusal = await kubectl(drain).exits(1);
  const output = await cli("upgrade talos-m03 --dry-run --json").exits(2);
  const [plan = ""] = /^\{.*^\}/ms.exec(output) ?? [];
  const bare = podsAfter("declare no controller", refusal);
  const withData = podsAfter("with local storage", refusal);
  expect([bare, withData]).toEqual([["bare"], [expect.stringMatching(/^scratch-/)]]);
  const losses = JSON.parse(plan).findings.filter(({ code }: GateFinding) => code === "drain_loses_data");
  expect(losses.map(({ evidence }: GateFinding) => podsAfter("", String(evidence)))).toEqual([bare, withData]);

  const theirs = kubectl(`${drain} --force --delete-emptydir-data`);
  await theirs.shows("would violate the pod's disruption budget");
  const ours = cli("upgrade talos-m03 --yes");
  await ours.shows(/^talos-m03: drain: .*\/guarded-\S+ .* guarded\b/m);
  expect(await listPods()).toEqual(before);
  await kubectl("scale deployment guarded --replicas 2").exits();

  const evictedByKubectl = new Set((await theirs.exits()).match(/(?<=evicting pod \S+\/)\S+/g));
  expect(await ours.exits()).toMatch(/^talos-m03: drain done.*: 4 /m);
  const after = await listPods();
  const evicted = before.filter((pod) => !after.includes(pod)).map((pod) => pod.split(" ")[0]);
  // kubectl also deletes a pod that has finished. We keep it, with its log.
  expect(new Set([...evicted, "finished"])).toEqual(evictedByKubectl);
  expect(evicted).not.toContain("finished");
}

async function upgradeTheRest(scene: MachinesScene): Promise<void> {
  await upgradeWithoutConfigs(scene);

  expect(await list(scene, "nodes", ".status.nodeInfo.osImage")).toEqual(names.map(() => `Talos (${newTalos})`));
  expect((await scene.machines.state()).violations).toEqual([]);
  await expectComplete(scene);
  await expectServing(scene);
}

/** talos-m01 has a schematic of its own, which Git now doesn't know. */
async function upgradeWithoutConfigs(scene: MachinesScene): Promise<void> {
  const { cli, read, write, machines, secretValues } = scene;
  const settings = await read(files.settings);
  await write(files.settings, withoutConfigs(settings));
  await write(variablesFile, variablesWith({ talos: newTalos, kubernetes: "v1.34.3" }));
  const before = await machines.state();

  const output = await pauseForMissingApp(scene, "upgrade all --yes");

  const after = await machines.state();
  expect(after.machines).toEqual(before.machines.map((machine) => ({ ...machine, version: newTalos })));
  expect(secretValues.filter((secret) => output.includes(secret))).toEqual([]);
  await cli("sync --dry-run").exits(0);

  // The configs name the same images.
  await write(files.settings, settings);
  await cli("upgrade all --dry-run").exits(0);
}

/**
 * Runs a command that drains talos-m01 and talos-m02, in any order. Each has a pod of an app that can't start again.
 *
 * @returns what the command and its `continue` have printed
 */
async function pauseForMissingApp(scene: MachinesScene, command: string): Promise<string> {
  const { cli, edit, kubectl } = scene;
  const applyApp = () => kubectl(`apply -f ${join(import.meta.dirname, "support/machines/licensed-app.yaml")}`).exits();
  const listReady = () => list(scene, "pods -l app=licensed", '.status.conditions[?(@.type=="Ready")].status');
  await kubectl("cordon talos-m03").exits();
  await applyApp();
  await expect.poll(listReady).toEqual(["True", "True"]);
  await kubectl("uncordon talos-m03").exits();
  await kubectl("delete secret license").exits();
  const timeout = ["operations: {", "operations: { rebootTimeout: 1m,"] as const;
  await edit(files.settings, timeout[0], timeout[1]);

  const paused = await cli(command).exits(2);

  expect(paused).toMatch(/default\/licensed: .*talos-m03/);
  expect(paused.match(/: cordon done/g)).toHaveLength(1);
  expect(await listReady()).toEqual(["False", "True"]);
  const [, advice = ""] = /`kubectl\s+([^`]*licensed)`/.exec(paused) ?? [];
  expect(await kubectl(advice.replace(/\s+/g, " ")).exits()).toContain('secret "license" not found');

  await edit(files.settings, timeout[1], timeout[0]);
  await applyApp();
  const continued = await cli("continue --yes").exits();

  expect(await listReady()).toEqual(["True", "True"]);
  await kubectl("delete deployment licensed").exits();
  return paused + continued;
}

/** The log of a DNS pod starts with its node's reboot, and a test pod asks the one on its own node for an outside name. */
async function expectTestedNodes(scene: MachinesScene): Promise<void> {
  const pods = await list(scene, "pods -n kube-system -l k8s-app=kube-dns", ".metadata.name");
  const logs = await Promise.all(pods.map((pod) => scene.kubectl(`logs -n kube-system ${pod}`).exits()));
  expect(logs).toEqual(names.map(() => expect.stringMatching(/talos-chatops-test-\w+\.example\.com.* NXDOMAIN/)));
}

async function restoreAfterLosingAll(scene: MachinesScene): Promise<void> {
  const { cli, kubectl, machines } = scene;
  await kubectl("create configmap before --from-literal a=b").exits();
  await cli("etcd snapshot --yes").exits();
  await kubectl("create configmap after --from-literal a=b").exits();
  await machines.lose(names);
  await kubectl("get nodes").exits(1);

  await cli("restore latest --yes --confirm main").exits();

  expect(await list(scene, "configmaps", ".metadata.name")).toEqual(["before", "kube-root-ca.crt"]);
  await expectComplete(scene);
  await expectServing(scene);
}

async function expectComplete(scene: MachinesScene): Promise<void> {
  const fields = [".metadata.name", '.status.conditions[?(@.type=="Ready")].status', ".spec.unschedulable"];
  await expect.poll(() => list(scene, "nodes", ...fields)).toEqual(names.map((name) => `${name} True <none>`));
  expect(await list(scene, "secrets -A -l owner=helm,status=deployed", ".metadata.labels.name")).toEqual(releases);
}

/** A pod's status can be left over from a snapshot. Its log comes from a container that has read the Secret. */
async function expectServing({ kubectl }: MachinesScene): Promise<void> {
  await expect.poll(() => kubectl("logs -l app=guarded").exits()).toBe("hello from etcd\n".repeat(2));
  await expect.poll(() => kubectl("logs pinned-0").exits()).toBe("");
}

/** Returns a sorted line for each object, with these fields. */
async function list({ kubectl }: MachinesScene, objects: string, ...fields: string[]): Promise<string[]> {
  const columns = fields.map((field) => `X:${field}`).join();
  const output = await kubectl(`get ${objects} --no-headers -o custom-columns=${columns}`).exits();
  return output.trim().replace(/ +/g, " ").split("\n").toSorted();
}

/** Reads the names in `… label (advice): default/one, default/two`. */
function podsAfter(label: string, output: string): string[] {
  const [, pods = ""] = new RegExp(`${label}[^:]*:\\s+((?:default/[\\w-]+(?:,\\s+)?)+)`).exec(output) ?? [];
  return pods.match(/(?<=\/)[\w-]+/g) ?? [];
}
