import { describe, expect, it, onTestFinished } from "vitest";
import { connectKubernetes } from "../../src/adapters/kubernetes/connect-kubernetes.ts";
import { defaultRequestLimits } from "../../src/adapters/kubernetes/connection/send-request.ts";
import { kubeconfig, type ScriptedResponse, startApi, status } from "../adapters/kubernetes/scripted-api.ts";
import { codesOf } from "../support/observed-cluster.ts";
import { signer } from "../support/signer.ts";
import { inspect } from "../support/world/inspect.ts";
import { operateScene, type SceneOptions } from "../support/world/operate-scene.ts";
import { needsNoReboot, needsReboot, syncing, versionedConfig } from "../support/world/sync-configs.ts";

const config = versionedConfig();
const badFlag = config.replace("  apiServer:\n", "  apiServer:\n    extraArgs: { no-such-flag: x }\n");
const alone = [{ name: "m1", role: "controlplane" }] as const;

async function unreadable(options: SceneOptions) {
  const scene = await operateScene(options);
  for (const one of scene.world.nodes) one.isKubeletUnreadable = true;
  return scene;
}

describe("while Talos can't read the kubelet", () => {
  it("a sync is no repair, and only warns", async () => {
    const scene = await unreadable(syncing({}, { machine: needsNoReboot }));
    const { findings } = await scene.prepare("sync");
    expect(new Set(codesOf(findings))).toEqual(new Set(["warning pod_status_unreadable"]));
  });

  it.each([{ machine: needsNoReboot }, { machine: needsReboot }, { talos: "v1.13.9" }, { kubernetes: "v1.34.2" }])(
    "a sync of %o succeeds",
    async (desired) => {
      const scene = await unreadable(syncing({}, desired));
      expect((await scene.operate("sync"))?.progress.state).toBe("succeeded");
    },
  );

  it.each([undefined, alone])("a bad flag is reverted (nodes: %j)", async (nodes) => {
    const scene = await unreadable({ config, desired: badFlag, nodes });
    expect((await scene.operate("sync controlplane"))?.progress.reason?.code).toBe("canary_failed");
    expect(scene.world.nodes.filter((one) => String(one.config) !== config)).toEqual([]);
  });

  it("a node isn't done while a mirror pod shows restarts", async () => {
    const scene = await unreadable(syncing({}, { machine: needsNoReboot }));
    const one = scene.world.at("m2");
    const restart = (restarts: number) => {
      one.components = new Map([...one.components].map(([name, running]) => [name, { ...running, restarts }]));
    };
    for (let count = 1; count < 30; count++) scene.world.time.after(count * 20_000, () => restart(count));

    expect((await scene.operate("sync m2"))?.progress.reason?.message).toContain("keeps restarting");
  });

  it("the only API server is repaired without the lock", async () => {
    const options = { config, desired: badFlag, nodes: alone, settings: "    operations: { autoRevert: false }\n" };
    const scene = await unreadable(options);
    await scene.operate("sync");
    expect(scene.world.hasApi).toBe(false);

    options.desired = config;
    expect((await scene.operate("sync"))?.progress.state).toBe("succeeded");
    expect(scene.world.hasApi).toBe(true);
  });

  it("an API that only the runner can't reach is no reason to start without the lock", async () => {
    const scene = await unreadable(syncing({}, { machine: needsNoReboot }));
    scene.world.unreachable.add("kubernetes");
    expect(codesOf((await scene.prepare("sync")).findings)).toContain("error lock_unavailable");
  });
});

it("health fails and points to the network if the API server can't reach a kubelet", async () => {
  const scene = await operateScene();
  scene.world.at("w1").isKubeletUnreadable = true;
  scene.world.work.lacks = (_, skill) => skill === "time";

  const { healthy, findings } = await inspect(scene);

  expect(healthy).toBe(false);
  expect(findings.filter(({ severity }) => severity === "error")).toMatchObject([
    { code: "probe_failed", node: "w1", hint: expect.stringMatching(/MTU.*10250/) },
  ]);
});

const noRoute = { status: 503, body: { message: "error trying to reach service: dial tcp: no route to host" } };

it.each<[string, ScriptedResponse, ScriptedResponse | undefined, string[]]>([
  ["a 401", status(401, "Unauthorized"), undefined, ["warning"]],
  ["a 403", status(403, "Forbidden"), undefined, ["warning"]],
  ["a 429", status(429, "TooManyRequests"), undefined, ["warning"]],
  ["a lost connection", "break", undefined, ["warning"]],
  ["a kubelet that is unreachable once", noRoute, { status: 200, body: "ok" }, []],
  ["a kubelet that stays unreachable", noRoute, undefined, ["error"]],
  ["an unreachable kubelet, and then a hang", noRoute, "hang", ["error"]],
])("health classifies %s", async (_, first, later, severities) => {
  const pending = [first];
  const { url } = await startApi({ answer: () => pending.pop() ?? later ?? first });
  const { probe, close } = connectKubernetes({
    kubeconfig: async () => kubeconfig({ server: url }),
    servers: [],
    limits: { ...defaultRequestLimits, callMs: later === "hang" ? 500 : defaultRequestLimits.callMs },
    lockNamespace: "kube-system",
    signer,
    now: () => new Date(),
  });
  onTestFinished(close);

  const { findings } = await inspect(await operateScene({ nodes: alone }), "health", {
    probes: ({ kubernetes }) => ({ kubernetes: { ...kubernetes, askKubelet: probe.askKubelet } }),
  });

  expect(findings.filter(({ code }) => code === "probe_failed").map(({ severity }) => severity)).toEqual(severities);
});
