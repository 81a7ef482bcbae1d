import { expect, test } from "vitest";
import { createRedactor } from "../../src/diff/redaction/create-redactor.ts";
import { planChanges } from "../../src/plan/plan-changes.ts";
import type { PlanAccess } from "../../src/plan/plan-request.ts";
import { composeGit } from "../../src/report/dashboard/compose-sections.ts";
import { composeStatus } from "../../src/report/health/compose-health.ts";
import { inspectCluster } from "../../src/report/inspect/inspect-cluster.ts";
import { describeNotice } from "../../src/report/operation/render-merge-notice.ts";
import { summarizePlan } from "../../src/report/plan/summarize-plan.ts";
import { mergeScene } from "../support/world/merge-scene.ts";
import { operateScene, portsOf, type Scene } from "../support/world/operate-scene.ts";
import { needsNoReboot, syncing, versionedConfig } from "../support/world/sync-configs.ts";

const abortable = { signal: new AbortController().signal };
const code = "change_still_inactive";

const document = (kind: string, fields: string) => `---\napiVersion: v1alpha1\nkind: ${kind}\n${fields}\n`;
const roots = { documents: document("TrustedRootsConfig", "name: a\ncertificates: b") };
const manifest = (text: string) => ({ documents: `  inlineManifests: [{ name: a, contents: ${text} }]\n` });
const volume = (size: string) => ({
  documents: document("VolumeConfig", `name: EPHEMERAL\nprovisioning: { maxSize: ${size} }`),
});

const accessOf = ({ world }: Scene) => portsOf(world, world.process("reader"), {}).access;

async function diff(scene: Scene) {
  const access = accessOf(scene);
  const read = async () => (await access.lock.readMerges(abortable)).inactive ?? [];
  const opened: PlanAccess = { ...access, inactive: { ...access, read } };
  const request = { ...scene.request("sync"), selectors: ["all"], command: "diff all" };
  return (await scene.world.time.pass(planChanges(request, { openAccess: async () => opened }, abortable), () => false))
    ?.safe;
}

/** Lists the nodes on which a diff reports an inactive change. */
async function listWaiting(scene: Scene) {
  const nodes = (await diff(scene))?.nodes ?? [];
  return nodes.flatMap(({ name, notes }) => (notes.some((note) => note.code === code) ? name : []));
}

test("every report lists an applied change until its nodes have rebooted", async () => {
  const scene = await operateScene(syncing({}, roots));
  await scene.operate("sync");
  await scene.operate("reboot m1 m2");

  const finding = expect.objectContaining({ code, hint: expect.stringMatching(/`reboot (m3 w1|w1 m3)`/) });
  const request = { ...scene.request("sync"), selectors: ["all"], runsChecks: false };
  const ports = { openAccess: async () => accessOf(scene), redactor: createRedactor(), now: 0 };
  const status = await scene.world.time.pass(inspectCluster(request, ports, abortable), () => false);
  expect(JSON.stringify(status && composeStatus(status))).toMatch(/not active yet.*`\/talos reboot m3 w1`/);
  expect((await scene.operate("sync"))?.progress.findings).toContainEqual(finding);

  const plan = (await diff(scene)) ?? expect.unreachable();
  expect(summarizePlan(plan).headline).toBe("an earlier change isn't active on 2 nodes");
  const context = { cluster: request.cluster, isPublished: true, now: 0 };
  const dashboard = composeGit({ plan, drift: "clean", differences: [] }, context);
  expect(dashboard).toMatch(/not active yet: TrustedRootsConfig.*`\/talos reboot m3 w1`/);
  expect(dashboard).not.toContain("matches");

  await scene.operate("reboot m3 w1");
  expect(await listWaiting(scene)).toEqual([]);
});

test("a change is listed although the run that applied it was killed", async () => {
  const scene = await operateScene(syncing({}, roots));
  const process = scene.world.process("laptop");
  process.afterWrite = (what) => {
    process.dead ||= what.startsWith("apply");
  };

  await scene.operate("sync w1", { process });

  expect(await listWaiting(scene)).toEqual(["w1"]);
});

test("a revert ends the warning", async () => {
  const options = syncing({}, roots);
  const scene = await operateScene(options);
  await scene.operate("sync");

  options.desired = options.config;
  await scene.operate("sync");

  expect(await listWaiting(scene)).toEqual([]);
  expect(scene.world.merges.inactive).toEqual([]);
});

test("a changed manifest is listed until upgrade-k8s has run", async () => {
  const options = syncing(manifest("one"), manifest("two"));
  const scene = await operateScene(options);
  await scene.operate("sync");
  options.desired = versionedConfig({ ...manifest("two"), machine: needsNoReboot });
  await scene.operate("sync");
  await scene.operate("reboot m1");
  expect(await listWaiting(scene)).toEqual(["m1", "m2", "m3"]);

  await scene.operate("upgrade-k8s");

  expect(await listWaiting(scene)).toEqual([]);
});

test("a change that the same sync activates isn't listed", async () => {
  const scene = await operateScene(syncing({}, { ...roots, talos: "v1.13.9" }));

  await scene.operate("sync");

  expect(await listWaiting(scene)).toEqual([]);
});

test("a volume's new size is listed until the volume has a new partition", async () => {
  const scene = await operateScene(syncing(volume("10GiB"), volume("20GiB")));
  let partitionUUID = "a";
  scene.world.talosResources = (_, type) => {
    const spec = { phase: "ready", partitionUUID };
    return type.startsWith("VolumeStatuses") ? [{ id: "EPHEMERAL", version: 1, createdAt: 0, updatedAt: 0, spec }] : [];
  };
  await scene.operate("apply w1");
  expect(await listWaiting(scene)).toEqual(["w1"]);

  partitionUUID = "b";

  expect(await listWaiting(scene)).toEqual([]);
});

test("DNS forwarding is listed until the node's CoreDNS pod is replaced", async () => {
  const hostDns = (forwards: boolean) => ({
    machine: `  features: { hostDNS: { enabled: true, forwardKubeDNSToHost: ${forwards} } }\n`,
  });
  const scene = await operateScene(syncing(hostDns(false), hostDns(true)));
  const worker = scene.world.at("w1");
  const [pod = expect.unreachable()] = worker.pods;
  const coreDns = { ...pod, namespace: "kube-system", labels: { "k8s-app": "kube-dns" } };
  worker.pods = [coreDns];
  await scene.operate("sync");
  expect(await listWaiting(scene)).toEqual(["w1"]);

  worker.pods = [{ ...coreDns, uid: "new" }];

  expect(await listWaiting(scene)).toEqual([]);
});

test("a diff says if it can't read the record", async () => {
  const scene = await operateScene(syncing({}, {}));
  for (const name of ["m1", "m2"]) scene.world.goDown(scene.world.at(name), "down");

  const worker = (await diff(scene))?.nodes.find(({ name }) => name === "w1");

  expect(worker?.notes.map((note) => note.code)).toContain("activation_unknown");
});

test("a later merge mentions an inactive change, but doesn't require action again", async () => {
  const scene = await mergeScene();
  const documents = "    mode: ipvs\n";
  scene.merge(await scene.open({ documents }));
  await scene.run();

  const pull = await scene.open({ documents, sysctl: 2 });
  scene.merge(pull);
  await scene.run();

  const context = { cluster: "main", mention: "alice", command: "sync", redactor: createRedactor() };
  expect(pull.outcome).toBe("succeeded");
  expect(pull.notice && describeNotice(pull.notice, context).text).toMatch(/earlier changes.*`\/talos upgrade-k8s`/s);
});
