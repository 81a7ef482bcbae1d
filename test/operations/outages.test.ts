import { Code, ConnectError } from "@connectrpc/connect";
import { describe, expect, it, vi } from "vitest";
import { explainNodeError } from "../../src/adapters/talos/writing/execute.ts";
import { pullRefusals } from "../../src/adapters/talos/writing/images.ts";
import { continueOperation, type OperatePorts, operate } from "../../src/operations/operate.ts";
import { renderProgress } from "../../src/report/operation/render-progress.ts";
import { NameTakenError, UserError } from "../../src/shared/errors.ts";
import { clusterToRecover } from "../support/world/cluster-to-recover.ts";
import { operateScene, portsOf } from "../support/world/operate-scene.ts";
import { syncing } from "../support/world/sync-configs.ts";

const { signal } = new AbortController();
const outage = new UserError("The service responded with 503", { code: "factory_failed", isOutage: true });

async function start(change: Parameters<typeof syncing>[1] = { talos: "v1.13.9" }, live = {}) {
  const { world, request } = await operateScene(syncing(live, change));
  const ports = portsOf(world, world.process("laptop"), {});
  const run = async (line: string, extra: Partial<OperatePorts> = {}) =>
    (await world.time.pass(operate(request(line), { ...ports, ...extra }, undefined, { signal, stop: signal })))
      ?.progress;

  const failPulls = (text: string, code: Code, seconds = Number.POSITIVE_INFINITY) => {
    const { pullImage } = ports.write.nodes;
    const endsAt = world.time.now() + seconds * 1000;
    return vi.spyOn(ports.write.nodes, "pullImage").mockImplementation(async (node, ...rest) => {
      if (world.time.now() >= endsAt) return pullImage(node, ...rest);
      const error = new ConnectError(text, code, { "grpc-status": String(code) });
      throw explainNodeError(error, { node, action: "pull the image", refusals: pullRefusals });
    });
  };
  const changes = () => world.log.filter((write) => /^(cordon|apply|install)/.test(write));
  const spec = request("sync");
  const resume = () =>
    world.time.pass(continueOperation({ ...spec, openFiles: async () => spec.files }, ports, { signal, stop: signal }));
  return { resume, world, ports, run, failPulls, changes };
}

describe("an image pull", () => {
  it("is retried for three minutes, and precedes every change", async () => {
    const { world, run, failPulls } = await start({ kubernetes: "v1.34.2" });
    failPulls("503 Service Unavailable", Code.Unknown, 180);

    expect(await run("upgrade-k8s")).toMatchObject({ state: "succeeded" });
    expect(world.log.find((write) => /^(pull|apply)/.test(write))).toMatch(/^pull/);
  });

  it("shows why and how long it is retried, and quotes the registry's error when it pauses", async () => {
    const { world, run, failPulls } = await start();
    failPulls("503 Service Unavailable", Code.Unknown);
    const comments: string[] = [];

    const onOperation: OperatePorts["onOperation"] = (progress) =>
      comments.push(renderProgress(progress, { now: world.time.now() }));
    const progress = await run("upgrade w1", { onOperation });

    expect(comments).toContainEqual(expect.stringMatching(/pull: retrying.*failed to download.*times out in 4 min/));
    expect(progress).toMatchObject({ state: "paused", reason: { log: expect.stringContaining("503 Service") } });
  });

  it.each([
    { text: "not found", code: Code.NotFound },
    { text: "unexpected status: 401 Unauthorized", code: Code.Unknown },
  ])("fails at once and names the image after '$text'", async ({ text, code }) => {
    const { run, failPulls } = await start();
    const pulls = failPulls(text, code);

    expect(await run("upgrade w1")).toMatchObject({
      state: "failed",
      reason: { message: expect.stringMatching(/metal-installer.*:v1\.13\.9/) },
    });
    expect(pulls).toHaveBeenCalledOnce();
  });

  it("precedes the drain of a resumed upgrade before Talos 1.13", async () => {
    const { world, run, failPulls, resume } = await start({ talos: "v1.12.6" }, { talos: "v1.12.5" });
    const reasonToPause = async () => (world.log.includes("uncordon w1") ? { code: "held", message: "" } : undefined);
    await run("sync", { reasonToPause });
    failPulls("connection reset by peer", Code.Unknown);

    expect(await resume()).toMatchObject({ progress: { state: "paused" } });
    expect(world.log).not.toContain("cordon m2");
  });

  it("pauses an upgrade before Talos 1.13 if it fails on the drained node", async () => {
    const { world, ports, run, resume } = await start({ talos: "v1.12.6" }, { talos: "v1.12.5" });
    vi.spyOn(ports.write.nodes, "upgradeAtOnce").mockRejectedValueOnce(outage);

    expect(await run("sync")).toMatchObject({ state: "paused" });
    expect(world.log).toContain("uncordon w1");
    expect(await resume()).toMatchObject({ progress: { state: "succeeded" } });
  });

  it("doesn't make a reboot during that pause look like a rollback", async () => {
    const { world, ports, run, resume } = await start({ talos: "v1.12.6" }, { talos: "v1.12.5" });
    vi.spyOn(ports.write.nodes, "upgradeAtOnce").mockRejectedValueOnce(outage);
    await run("sync");
    await world.time.pass(world.time.sleep(3_600_000, signal));
    world.at("w1").bootTime += 3600;

    expect(await resume()).toMatchObject({ progress: { state: "succeeded" } });
  });

  it("pauses the operation if it never ends", async () => {
    const { world, run, changes } = await start();
    world.pullMs = 86_400_000;

    expect(await run("sync")).toMatchObject({ state: "paused" });
    expect(changes()).toEqual([]);
  });

  it("isn't skipped because the default branch was unreadable for a moment", async () => {
    const { run, changes } = await start();
    const reasonToPause = vi.fn().mockResolvedValueOnce({ code: "superseded", message: "Cannot read the branch" });

    expect(await run("sync", { reasonToPause })).toMatchObject({ state: "paused" });
    expect(changes()).toEqual([]);
  });
});

it("doesn't drain a node on an observation from before a slow GitHub call", async () => {
  const { world, run, changes } = await start();
  const reasonToPause = async () => {
    if (!world.log.includes("uncordon w1") || world.at("m3").phase !== "running") return undefined;
    world.takeDown(world.at("m3"), "off");
    await world.time.sleep(180_000, signal);
    return undefined;
  };

  expect(await run("sync", { reasonToPause })).toMatchObject({ state: "paused" });
  expect(changes()).not.toContain("cordon m2");
});

it("doesn't start without the registry's answer about its image", async () => {
  const { world, ports, run, changes } = await start();
  vi.spyOn(ports.access.registry, "hasImage").mockRejectedValue(outage);

  await expect(run("upgrade w1")).rejects.toBe(outage);
  expect([changes(), world.lease]).toEqual([[], undefined]);
});

it.each([
  { line: "reboot m2", state: "paused" },
  { line: "etcd snapshot", state: "failed" },
])("`$line` ends as $state if its snapshot can't be stored", async ({ line, state }) => {
  const { ports, run, changes } = await start();
  const keep = vi.spyOn(ports.write.snapshots, "keep").mockRejectedValue(outage);

  expect(await run(line)).toMatchObject({ state });
  expect(changes()).toEqual([]);
  expect(keep).toHaveBeenCalledOnce();
});

it.each([
  { seconds: 180, state: "succeeded" },
  { seconds: 3600, state: "paused" },
])("ends as $state if each upload blocks its artifact's name for $seconds seconds", async ({ seconds, state }) => {
  const { world, ports, run } = await start();
  const endsAt = world.time.now() + seconds * 1000;
  const names = new Set<string>();
  const { keep } = ports.write.snapshots;
  const upload = async (name: string) => {
    if (names.has(name)) throw new NameTakenError("Conflict", { code: "snapshot_store_failed" });
    names.add(name);
    if (world.time.now() < endsAt) throw outage;
  };
  const snapshots = vi.spyOn(ports.write.snapshots, "keep").mockImplementation(async (request, abortable) => {
    await request.retry?.(() => upload(request.name));
    return keep(request, abortable);
  });

  expect(await run("reboot m2")).toMatchObject({ state });
  expect(snapshots.mock.calls.length).toBeLessThan(8);
});

it.each(["onOperation", "onStart", "approvalFor"])("releases the lock after an internal error in %s", async (port) => {
  const { world, run } = await start();
  await expect(run("reboot w1", { [port]: () => expect.fail("a bug") })).rejects.toThrow("a bug");
  expect(world.lease).toBeUndefined();
});

it.each([180, 3600])("obeys an abort during %i seconds without the snapshot store", async (seconds) => {
  const { world, ports, run, changes } = await start();
  const { keep } = ports.write.snapshots;
  const upload = vi.fn().mockRejectedValue(outage);
  vi.spyOn(ports.write.snapshots, "keep").mockImplementation(async (request, abortable) => {
    await request.retry?.(upload);
    return keep(request, abortable);
  });
  world.time.after(seconds * 1000, () => upload.mockReset());
  world.time.after(20_000, () => void ports.write.lock.requestAbort("alice", { signal }));

  expect(await run("reboot m2")).toMatchObject({ state: "cancelled" });
  expect(changes()).toEqual([]);
});

it("obeys an abort during the second slow pull on a node", async () => {
  const { world, ports, run, changes } = await start();
  const { pullImage } = ports.write.nodes;
  let pulls = 0;
  vi.spyOn(ports.write.nodes, "pullImage").mockImplementation(async (...pull) => {
    if (++pulls === 3) await ports.write.lock.requestAbort("alice", { signal });
    await world.time.sleep(180_000, signal);
    return pullImage(...pull);
  });

  expect(await run("upgrade w1")).toMatchObject({ state: "cancelled" });
  expect(changes()).toEqual([]);
});

it("a restore retries both downloads of its snapshot", async () => {
  const { world, request } = await clusterToRecover({ lost: ["m1", "m2", "m3"] });
  const ports = portsOf(world, world.process("laptop"), {});
  vi.spyOn(ports.access.storedSnapshots, "fetch").mockRejectedValueOnce(outage);
  vi.spyOn(ports.write.nodes, "uploadSnapshot").mockRejectedValueOnce(outage);

  const restoring = operate(request("restore latest --confirm main"), ports, undefined, { signal, stop: signal });
  expect(await world.time.pass(restoring)).toMatchObject({ progress: { state: "succeeded" } });
});
