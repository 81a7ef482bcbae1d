import { expect, test } from "vitest";
import type { ControllerFailure, NodeEndpoints } from "../../src/health/probes.ts";
import { operateScene, type RunOptions } from "../support/world/operate-scene.ts";
import { needsNoReboot, needsReboot, syncing, versionedConfig } from "../support/world/sync-configs.ts";
import type { World, WorldNode } from "../support/world/world.ts";

const has = (one: WorldNode, text: string) => Buffer.from(one.config).includes(text);
const isChanged = (one: WorldNode) => has(one, "max_map_count");
const triedOn = ({ log }: World) => log.filter((line) => line.startsWith("apply-try"));

function failing(controller: string, error: string, more: Partial<ControllerFailure> = {}): ControllerFailure {
  return { controller, errors: [error], failedAt: 0, isStopped: true, hasTriedConfig: true, ...more };
}

const refusal = (error: string, more?: Partial<ControllerFailure>) =>
  failing("network.RouteSpecController", error, more);
const twoErrors = refusal("2 errors occurred:\n\t* no route to nas\n\t* no route to printer\n\n");

test.each<{ name: string; before: ControllerFailure[]; after: ControllerFailure[]; state: string }>([
  { name: "begins to fail", before: [], after: [refusal("no route")], state: "failed" },
  { name: "fails in another way", before: [refusal("no route")], after: [refusal("bad gateway")], state: "failed" },
  { name: "gets a second cause", before: [refusal("no route to nas")], after: [twoErrors], state: "failed" },
  { name: "fails as before", before: [refusal("port 40830")], after: [refusal("port 40740")], state: "succeeded" },
  {
    name: "loses one of two causes",
    before: [twoErrors],
    after: [refusal("1 error occurred:\n\t* no route to nas\n\n")],
    state: "succeeded",
  },
  {
    name: "was between two failures before",
    before: [refusal("no route", { isStopped: false })],
    after: [refusal("no route")],
    state: "succeeded",
  },
  {
    name: "fails once and recovers",
    before: [],
    after: [refusal("no route", { isStopped: false })],
    state: "succeeded",
  },
  {
    name: "fails as before, after another error that has passed",
    before: [refusal("no route")],
    after: [refusal("", { errors: ["connection refused", "no route"] })],
    state: "succeeded",
  },
])("a sync has $state if a controller $name", async ({ before, after, state }) => {
  const { world, operate } = await operateScene(syncing({}, { machine: needsNoReboot }));
  world.controllers = (one) => (isChanged(one) ? after : before);

  expect(await operate("sync")).toHaveProperty("progress.state", state);
  expect(world.nodes.filter(isChanged)).toHaveLength(state === "failed" ? 0 : 4);
  expect(triedOn(world)).toHaveLength(state === "failed" ? 1 : 4);
});

test("a controller that takes long to fail is harm, although each look finds it running", async () => {
  const { world, operate } = await operateScene(syncing({}, { machine: needsNoReboot }));
  const failedAt = () => Math.floor(world.time.now() / 20_000);
  world.controllers = (one) => (isChanged(one) ? [refusal("timeout", { isStopped: false, failedAt: failedAt() })] : []);

  expect(await operate("sync")).toHaveProperty("progress.reason.code", "canary_failed");
});

test.each([
  { later: [], state: "succeeded" },
  { later: [refusal("bad gateway")], state: "failed" },
])("a config waits for the retry of a controller that had failed, and has then $state", async ({ later, state }) => {
  const { world, operate } = await operateScene(syncing({}, { machine: needsNoReboot }));
  let retriesAt = 0;
  world.onTry = () => {
    retriesAt = world.time.now() + 85_000;
  };
  world.controllers = (one) => {
    if (!isChanged(one)) return [refusal("no route")];
    return world.time.now() < retriesAt ? [refusal("no route", { hasTriedConfig: false })] : later;
  };

  expect(await operate("sync")).toHaveProperty("progress.state", state);
});

test("an error from a config that was just reverted still counts against that config", async () => {
  const { world, operate } = await operateScene(syncing({}, { machine: needsNoReboot }));
  const retriesAt = world.time.now() + 60_000;
  world.controllers = (one) => {
    if (isChanged(one)) return [refusal("no route")];
    return world.time.now() < retriesAt ? [refusal("no route", { hasTriedConfig: false })] : [];
  };

  expect(await operate("sync")).toHaveProperty("progress.reason.code", "canary_failed");
});

test("a change isn't done while the controller that it needs fails as before, and its revert is", async () => {
  const { world, operate } = await operateScene(syncing({}, { machine: "  nodeLabels: { zone: a }\n" }));
  world.controllers = () => [failing("k8s.NodeApplyController", "is not allowed to modify taints")];

  const result = await operate("sync");

  expect(result?.prepared.findings.map(({ code }) => code)).toContain("config_not_in_effect");
  expect(result?.progress.reason).toMatchObject({
    code: "canary_failed",
    message: expect.stringContaining("k8s.NodeApplyController fails"),
    log: expect.stringContaining("is not allowed to modify taints"),
    hint: expect.stringContaining("--allow no-effect"),
  });
});

test("--allow no-effect keeps a config that a controller refuses", async () => {
  const { world, operate } = await operateScene(syncing({}, { machine: needsNoReboot }));
  world.controllers = (one) => (isChanged(one) ? [refusal("no route")] : []);

  expect(await operate("sync --allow no-effect")).toHaveProperty("progress.state", "succeeded");
});

test("a controller's error shows no secret, and neither does the journal", async () => {
  const secret = "correct-horse-battery-7";
  const { world, operate } = await operateScene(
    syncing({ documents: `  secret: ${secret}\n` }, { machine: needsNoReboot }),
  );
  const saved: unknown[] = [];
  world.onSave = (record) => saved.push(record);
  world.controllers = (one) => [refusal(`${isChanged(one) ? "refuses" : "dislikes"} ${secret}`)];

  const result = await operate("sync");

  expect(result?.progress.reason?.log).toContain("refuses");
  expect(JSON.stringify([result?.progress, saved])).not.toContain("horse");
});

test("a module may fail to load while its node waits for a new image, and the plan says so", async () => {
  const modules = "  kernel: { modules: [{ name: zfs }] }\n";
  const { world, operate } = await operateScene(syncing({}, { machine: modules, talos: "v1.13.9" }));
  world.controllers = (one) => (has(one, "zfs") ? [failing("runtime.KernelModuleSpecController", "not found")] : []);

  expect((await operate("apply m2"))?.progress).toMatchObject({
    state: "succeeded",
    findings: expect.arrayContaining([
      expect.objectContaining({
        message: "talos-chatops can't check whether these changes take effect: machine.kernel",
      }),
    ]),
  });
});

test("a controller that had failed may word its error differently after an upgrade", async () => {
  const { world, operate } = await operateScene(syncing({}, { machine: needsNoReboot, talos: "v1.13.9" }));
  world.controllers = ({ runs }) => [refusal(runs.version === "v1.13.9" ? "cannot add a route" : "no route")];

  expect(await operate("sync")).toHaveProperty("progress.state", "succeeded");
});

test("a config that is refused after its reboot is reverted", async () => {
  const { world, operate } = await operateScene(syncing({}, { machine: needsReboot }));
  world.controllers = (one) => (has(one, "needs-reboot") ? [refusal("no route")] : []);

  expect(await operate("sync")).toHaveProperty("progress.reason.code", "canary_failed");
  expect(world.nodes.filter((one) => has(one, "needs-reboot"))).toEqual([]);
});

test.each([
  { name: "a healthy node", line: "sync", parts: [] },
  { name: "a node that gets no try", line: "apply w1 --mode no-reboot", parts: [] },
  { name: "a node that is being repaired", line: "apply w1", parts: ["node" as const] },
])("a config that closes new connections doesn't stay on $name", async ({ line, parts }) => {
  const { world, operate } = await operateScene(syncing({}, { machine: needsNoReboot }));
  const damage = (one: WorldNode) => (one.node.name === "w1" ? parts : []);
  world.defects = (one) => (isChanged(one) ? [{ part: "new-connections" }] : damage(one).map((part) => ({ part })));
  world.follow(world.at("w1"));
  await world.time.elapse(1000);

  const result = await operate(line);

  expect(result?.progress.reason?.message).toContain("doesn't accept new connections");
  expect(world.nodes.filter(isChanged)).toEqual([]);
});

test("a try on a damaged node is confirmed only if new connections work", async () => {
  const { world, operate } = await operateScene(syncing({}, { machine: needsNoReboot }));
  const w1 = world.at("w1");
  world.defects = (one) => [{ part: isChanged(one) ? "new-connections" : "node" }];
  world.follow(w1);
  await world.time.elapse(1000);
  const process = world.process("repair");
  const writesOfChange: string[] = [];
  process.afterWrite = (what) => what.startsWith("apply") && isChanged(w1) && writesOfChange.push(what);

  await operate("apply w1", { process });

  expect(writesOfChange).toEqual(["apply-try w1"]);
});

test.each([
  { controller: "k8s.KubeletSpecController", codes: ["config_not_in_effect"] },
  { controller: "k8s.ControlPlaneStaticPodController", codes: ["config_not_in_effect"] },
  { controller: "k8s.NodeApplyController", codes: [] },
])("the plan of a reboot has $codes while $controller fails", async ({ controller, codes }) => {
  const { world, prepare } = await operateScene();
  world.controllers = () => [failing(controller, "refused")];

  const { findings } = await prepare("reboot m2");

  expect(findings.map(({ code }) => code).filter((code) => code === "config_not_in_effect")).toEqual(codes);
});

const document = (text: string) => `---\napiVersion: v1alpha1\n${text}\n`;
const block = document("kind: NetworkDefaultActionConfig\ningress: block");
const rule = (ports: string, ingress = "subnet: 10.0.0.0/24") =>
  document(
    `kind: NetworkRuleConfig\nname: p${ports.slice(0, 4)}\nportSelector: { ports: [${ports}], protocol: tcp }\ningress: [{ ${ingress} }]`,
  );

// The world's only endpoint is m1. Its nodes are 10.0.0.1 to 10.0.0.4.
test.each([
  { name: "opens all ports", documents: block + rule("50000-50001, 2379-2380, 6443, 10250"), closed: [] },
  { name: "guards a port that no node uses", documents: rule("9100", "subnet: 192.0.2.0/24"), closed: [] },
  {
    name: "trusts KubeSpan",
    documents: block + rule("50000") + document("kind: KubeSpanConfig\nenabled: true"),
    closed: [],
  },
  {
    name: "forgets etcd's peers",
    documents: block + rule("50000-50001, 2379, 6443, 10250"),
    closed: [
      "m1: etcd (2380/tcp) is closed to m2, m3",
      "m2: etcd (2380/tcp) is closed to m1, m3",
      "m3: etcd (2380/tcp) is closed to m1, m2",
    ],
  },
  {
    name: "excepts a worker",
    documents: rule("6443", "subnet: 10.0.0.0/24, except: 10.0.0.4/32"),
    closed: ["m1", "m2", "m3"].map((name) => `${name}: the API server (6443/tcp) is closed to w1`),
  },
  {
    name: "admits only the runner to apid",
    documents: rule("50000", "subnet: 192.0.2.7/32"),
    closed: [
      "m2: the Talos API (50000/tcp) is closed to m1, m3",
      "m3: the Talos API (50000/tcp) is closed to m1, m2",
      "w1: the Talos API (50000/tcp) is closed to m1, m2, m3",
    ],
  },
])("a firewall that $name needs consent for $closed.length ports", async ({ documents, closed }) => {
  const { prepare } = await operateScene({ config: versionedConfig(), desired: versionedConfig({ documents }) });
  const evidenceOf = async (line: string) =>
    (await prepare(line)).findings
      .filter(({ message, severity }) => message.includes("firewall") && severity === "error")
      .flatMap(({ evidence }) => evidence);

  expect((await evidenceOf("sync")).toSorted()).toEqual(closed);
  expect(await evidenceOf("sync --allow network")).toEqual([]);
});

test("removing the section that enables KubeSpan needs consent for the ports that the firewall then closes", async () => {
  const documents = block + rule("50000");
  const config = versionedConfig({ machine: "  network: { kubespan: { enabled: true } }\n", documents });
  const { prepare } = await operateScene({ config, desired: versionedConfig({ documents }) });

  const { findings } = await prepare("apply all");

  expect(findings.flatMap(({ evidence }) => evidence)).toContain("m1: etcd (2380/tcp) is closed to m2, m3");
});

test("a config that keeps the API server from the kubelet is reverted, unless that was so before", async () => {
  const options = {
    config: versionedConfig(),
    desired: versionedConfig().replace("  kubelet:\n", "$&    extraArgs: { a: b }\n"),
  };
  const [fresh, untidy] = [await operateScene(options), await operateScene(options)];
  fresh.world.onTry = (one) => {
    one.isKubeletUnreadable = true;
  };
  untidy.world.at("w1").isKubeletUnreadable = true;

  expect((await fresh.operate("apply w1"))?.progress.reason?.message).toContain("cannot reach its kubelet");
  expect(await untidy.operate("apply w1")).toHaveProperty("progress.state", "succeeded");
});

/** Loses the first answer of a read. */
function losingOnce<Args extends unknown[], T>(read: (...args: Args) => Promise<T>, lost: NoInfer<T>) {
  const pending = [lost];
  return async (...args: Args) => (pending.length > 0 ? (pending.pop() as T) : read(...args));
}

test.each<{ route: string; probes: (isClosed: () => boolean) => RunOptions["probes"] }>([
  {
    route: "its endpoint",
    probes:
      (isClosed) =>
      ({ nodes }) => ({
        nodes: {
          ...nodes,
          endpointsOf: losingOnce(async (): Promise<NodeEndpoints> => ({ own: ["m2"], hasUnreachable: false }), {
            own: [],
            hasUnreachable: true,
          }),
          acceptsConnection: async (_, endpoints) => endpoints.length === 0 || !isClosed(),
        },
      }),
  },
  {
    route: "its kubelet",
    probes:
      (isClosed) =>
      ({ kubernetes }) => ({
        kubernetes: {
          ...kubernetes,
          askKubelet: losingOnce(async () => (isClosed() ? { kind: "failed" } : { kind: "read", text: "ok" }), {
            kind: "failed",
          }),
        },
      }),
  },
  {
    route: "its API server",
    probes:
      (isClosed) =>
      ({ kubernetes }) => ({
        kubernetes: { ...kubernetes, isServing: losingOnce(async () => !isClosed(), false) },
      }),
  },
])("a config that closes the route to $route is reverted, although an answer was lost before", async ({ probes }) => {
  const desired = versionedConfig().replace("  kubelet:\n", "$&    extraArgs: { closes: route }\n");
  const { world, operate } = await operateScene({ config: versionedConfig(), desired });
  const isClosed = () => has(world.at("m2"), "closes");

  const result = await operate("apply m2", { probes: probes(isClosed) });

  expect(triedOn(world)).toHaveLength(1);
  expect([result?.progress.state, isClosed()]).toEqual(["failed", false]);
});

test("a revert says so if the node can't boot with its previous config either", async () => {
  const { world, operate } = await operateScene(syncing({}, { machine: needsNoReboot }));
  const typo = failing("k8s.KubeletSpecController", "unknown field");
  world.controllers = (one) => (isChanged(one) ? [typo, refusal("no route")] : [typo]);

  expect((await operate("apply w1"))?.progress.reason?.message).toContain("don't reboot w1");
});

test.each([
  { controller: "k8s.ExtraManifestController", error: `Object 'Kind' is missing in '{"stringData":{"a":"my horse"}}'` },
  { controller: "k8s.ExtraManifestController", error: 'error downloading "http://a:horse@nas/a.yaml?t=horse": EOF' },
  { controller: "k8s.ExtraManifestController", error: "cannot unmarshal !!str `my\nhorse` into a map" },
  { controller: "k8s.ExtraManifestController", error: "yaml: unknown anchor 'horse' referenced" },
  { controller: "k8s.ManifestApplyController", error: "expected string, got &value.valueUnstructured{Value:horse}" },
  { controller: "k8s.ManifestApplyController", error: "data.pin: Invalid value: horse: must be longer" },
  { controller: "k8s.ManifestApplyController", error: 'unable to parse "a \\" horse" as a port' },
  { controller: "k8s.StaticPodConfigController", error: "map[env:horse] is of the wrong type" },
  { controller: "runtime.EventsSinkController", error: "cannot dial tcp://nas?token=horse" },
])("the report of $controller doesn't quote the config in: $error", async ({ controller, error }) => {
  const { world, operate } = await operateScene(syncing({}, { machine: needsNoReboot }));
  world.controllers = (one) => (isChanged(one) ? [failing(controller, error)] : []);

  const { log } = (await operate("apply w1"))?.progress.reason ?? {};

  expect(log).toContain(controller);
  expect(log).not.toContain("horse");
});
