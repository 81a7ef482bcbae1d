import { describe, expect, test } from "vitest";
import type { SimulatedCluster } from "../../simulators/talos/start-simulated-cluster.ts";
import { errorsOf } from "../../src/health/gate.ts";
import { continueOperation, operate } from "../../src/operations/operate.ts";
import { startChatops } from "../support/chatops-scene.ts";
import { start as startCli } from "../support/cli-scene.ts";
import { defragmented, openDefrag, sizesOf } from "../support/defrag-scene.ts";
import { startCluster } from "../support/start-cluster.ts";
import { signals } from "../support/upgrade-scene.ts";

const [m1, m2, m3] = ["talos-m01", "talos-m02", "talos-m03"] as const;
const controlPlane = (...names: string[]) => ({
  nodes: names.map((name) => ({ name, role: "controlplane" as const })),
});

function fragment({ etcd }: SimulatedCluster): void {
  for (const { name } of etcd.members) etcd.unusedBytes.set(name, 600n * 2n ** 20n);
}

function raise({ etcd }: SimulatedCluster, alarm: "nospace" | "corrupt"): void {
  etcd.alarms = [...etcd.alarms, { memberId: etcd.member(m1)?.id ?? 0n, alarm }];
}

/** Calls `act` once, when this node's member has rewritten its file. */
function afterDefragmenting({ etcd }: SimulatedCluster, name: string, act: () => void): void {
  let hasBegun = false;
  const stop = etcd.onChange(() => {
    hasBegun ||= etcd.isDefragmenting(name);
    if (!hasBegun || etcd.isDefragmenting(name)) return;
    stop();
    act();
  });
}

const methods = (cluster: SimulatedCluster) => cluster.writes().map(({ method }) => method);

test("a comment is planned and approved, and then shows the sizes before and after", async () => {
  const scene = await startChatops();
  fragment(scene.cluster);

  const { jobs } = await scene.answer(scene.say("/talos etcd defrag"));

  expect(jobs.at(-1)).toMatchObject({ environment: "talos-main", step: { outputs: { outcome: "succeeded" } } });
  expect(defragmented(scene.cluster)).toEqual([m2, m3, m1]);
  const comment = scene.issue.comments.map(({ body }) => body).join();
  expect(comment.match(/606\.0 MiB → 6\.0 MiB/g)).toHaveLength(3);
});

test.each([
  { name: "is fragmented", alarms: [], code: 0 },
  { name: "is out of space", alarms: ["nospace" as const], code: 2 },
])("if etcd $name, the hint of health leads to a healthy cluster", async ({ alarms, code }) => {
  const { cluster, run } = await startCli();
  fragment(cluster);
  for (const alarm of alarms) raise(cluster, alarm);

  const ailing = await run("health", "--json");
  const hints = JSON.parse(ailing.stdout).findings.flatMap(({ hint }: { hint?: string }) => hint ?? []);
  const [, line = ""] = /`(?:talos-chatops )?(etcd defrag.*?)(?: --root.*)?`/.exec(hints.join()) ?? [];
  expect(ailing.code).toBe(code);

  const plan = await run(...line.split(" "), "--dry-run");
  expect(plan).toMatchObject({ code: 2, stdout: expect.stringMatching(/606\.0 MiB → \D*6\.0 MiB/) });
  expect(cluster.writes()).toEqual([]);

  const done = await run(...line.split(" "), "--yes");
  expect(done).toMatchObject({ code: 0, stdout: expect.stringContaining("606.0 MiB → 6.0 MiB") });
  expect(JSON.parse((await run("health", "--json")).stdout).findings).not.toContainEqual(
    expect.objectContaining({ code: expect.stringMatching(/^etcd_/) }),
  );
});

describe("etcd defrag", () => {
  test("takes a snapshot first, and does without a worker that is off", async () => {
    const cluster = await startCluster();
    fragment(cluster);
    await cluster.node("talos-w01").stop();

    const progress = await (await openDefrag(cluster)).run("etcd defrag");

    expect(methods(cluster)).toEqual(["EtcdSnapshot", ...Array(3).fill("EtcdDefragment")]);
    expect(sizesOf(progress)).toEqual(Array(3).fill("606.0 MiB → 6.0 MiB"));
  });

  test("leaves a member for last that becomes the leader on the way", async () => {
    const cluster = await startCluster();
    afterDefragmenting(cluster, m2, () => cluster.etcd.moveLeader(cluster.etcd.member(m3)?.id ?? 0n));

    expect(await (await openDefrag(cluster)).run("etcd defrag")).toMatchObject({ state: "succeeded" });
    expect(defragmented(cluster)).toEqual([m2, m1, m3]);
  });

  test("stops at a member that doesn't catch up, and continue does the rest", async () => {
    const cluster = await startCluster();
    const { run, operator } = await openDefrag(cluster, { rebootSeconds: 1 });
    // The simulated index grows by less than this during the wait.
    afterDefragmenting(cluster, m3, () => cluster.etcd.lag.set(m3, 40_000n));

    expect(await run("etcd defrag")).toMatchObject({ reason: { message: expect.stringContaining("catching up") } });
    expect(defragmented(cluster)).toEqual([m2, m3]);

    cluster.etcd.lag.clear();
    const { files } = operator.request("etcd defrag");
    const request = { cluster: operator.cluster, openFiles: async () => files, requester: "laptop" };
    expect((await continueOperation(request, operator.ports, signals)).progress.state).toBe("succeeded");
    expect(defragmented(cluster)).toEqual([m2, m3, m3, m1]);
  });

  test("pauses if another member fails on the way", async () => {
    const cluster = await startCluster();
    afterDefragmenting(cluster, m2, () => cluster.node(m1).machine.goDown("off"));

    expect(await (await openDefrag(cluster, { rebootSeconds: 2 })).run("etcd defrag")).toMatchObject({
      state: "paused",
    });
    expect(defragmented(cluster)).toEqual([m2]);
  });

  test.each([
    { name: "the only member", nodes: [m1], code: "downtime_not_accepted" },
    { name: "two members", nodes: [m1, m2], flags: "--accept-downtime", code: "etcd_two_members" },
    { name: "one of three members down", nodes: [m1, m2, m3], down: [m3], code: "etcd_quorum" },
    { name: "one of five members down", nodes: [m1, m2, m3, "m4", "m5"], down: [m3], code: "services_unhealthy" },
    { name: "NOSPACE, with the lock", nodes: [m1, m2, m3], alarms: ["nospace" as const], code: "lock_unavailable" },
    {
      name: "CORRUPT beside NOSPACE",
      nodes: [m1, m2, m3],
      alarms: ["nospace" as const, "corrupt" as const],
      flags: "--without-lock",
      code: "etcd_alarm",
    },
  ])("is refused with $name", async ({ nodes, down = [], alarms = [], flags = "", code }) => {
    const cluster = await startCluster(controlPlane(...nodes));
    for (const name of down) await cluster.node(name).setFault({ kind: "member-unhealthy" });
    for (const alarm of alarms) raise(cluster, alarm);
    const { plan, run } = await openDefrag(cluster);
    await expect
      .poll(async () => errorsOf((await plan(`etcd defrag ${flags}`)).findings))
      .toContainEqual(expect.objectContaining({ code }));

    expect(await run(`etcd defrag ${flags}`)).toMatchObject({ state: "refused" });
    expect(cluster.writes()).toEqual([]);
  });

  test("defragments the only member with --accept-downtime", async () => {
    const cluster = await startCluster(controlPlane(m1));
    fragment(cluster);

    const progress = await (await openDefrag(cluster)).run("etcd defrag --accept-downtime");
    expect([progress.state, ...sizesOf(progress)]).toEqual(["succeeded", "606.0 MiB → 6.0 MiB"]);
  });
});

describe("the NOSPACE alarm", () => {
  test("lets only its own repair past a person's lock, and the hint of unlock leads there", async () => {
    const { cluster, run } = await startCli();
    fragment(cluster);
    await run("lock");
    expect((await run("etcd", "defrag", "--without-lock", "--yes")).code).toBe(1);
    raise(cluster, "nospace");
    const other = await run("reboot", "k8s-2", "--without-lock", "--dry-run", "--json");
    expect(JSON.parse(other.stdout).findings).toContainEqual(
      expect.objectContaining({ code: "lock_held", severity: "error" }),
    );
    expect(cluster.writes()).toEqual([]);

    const [line = ""] = /etcd defrag --without-lock/.exec((await run("unlock", "--yes")).stderr) ?? [];
    expect(await run(...line.split(" "), "--yes")).toMatchObject({ code: 0 });
    expect(cluster.etcd.alarms).toEqual([]);
    expect((await run("reboot", "k8s-2", "--dry-run")).stdout).toContain("(lock_held)");
    expect((await run("unlock", "--yes")).code).toBe(0);
  });

  test("isn't disarmed under an approval that didn't name it", async () => {
    const cluster = await startCluster();
    const { plan, operator } = await openDefrag(cluster);
    const line = "etcd defrag --without-lock";
    const { digest } = await plan(line);
    raise(cluster, "nospace");

    const { progress } = await operate(operator.request(line), operator.ports, { digest: digest.value }, signals);
    expect(progress).toMatchObject({ state: "refused", reason: { code: "plan_changed" } });
  });

  test("isn't disarmed together with a CORRUPT alarm that came on the way", async () => {
    const cluster = await startCluster();
    raise(cluster, "nospace");
    // The last member has been verified when the next observation of all members begins.
    afterDefragmenting(cluster, m1, () =>
      cluster.node(m2).onCall(() => {
        if (cluster.etcd.alarms.length === 1) raise(cluster, "corrupt");
      }),
    );

    const { run } = await openDefrag(cluster, { rebootSeconds: 1 });
    expect(await run("etcd defrag --without-lock")).toMatchObject({
      state: "failed",
      reason: { message: expect.stringContaining("CORRUPT") },
    });
    expect(cluster.etcd.alarms).toHaveLength(2);
  });

  test("fails the operation if it returns", async () => {
    const cluster = await startCluster();
    raise(cluster, "nospace");
    cluster.node(m1).onCall(() => {
      if (cluster.etcd.alarms.length === 0) raise(cluster, "nospace");
    });

    expect(await (await openDefrag(cluster)).run("etcd defrag --without-lock")).toMatchObject({
      state: "failed",
      reason: { code: "node_failed", hint: expect.stringContaining("quota-backend-bytes") },
    });
  });
});
