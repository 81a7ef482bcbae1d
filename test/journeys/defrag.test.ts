import { expect, test } from "vitest";
import type { SimulatedCluster } from "../../simulators/talos/start-simulated-cluster.ts";
import { startCliScene } from "../support/cli-scene.ts";
import { defragmented } from "../support/operator-fixtures.ts";
import { startChatops } from "../support/start-chatops.ts";

const [m1, m2, m3] = ["talos-m01", "talos-m02", "talos-m03"] as const;

function fragment({ etcd }: SimulatedCluster): void {
  for (const { name } of etcd.members) etcd.unusedBytes.set(name, 600n * 2n ** 20n);
}

function runOutOfSpace({ etcd }: SimulatedCluster): void {
  etcd.alarms = [...etcd.alarms, { memberId: etcd.member(m1)?.id ?? 0n, alarm: "nospace" }];
}

test("a comment is planned and approved, and then shows the sizes before and after", async () => {
  const scene = await startChatops();
  fragment(scene.cluster);

  const { jobs } = await scene.answer(scene.say("/talos etcd defrag"));

  expect(jobs.at(-1)).toMatchObject({ environment: "talos-main", step: { outputs: { outcome: "succeeded" } } });
  expect(defragmented(scene.cluster)).toEqual([m2, m3, m1]);
  const comment = scene.issue.comments.map(({ body }) => body).join();
  expect(comment.match(/606\.0 MiB → 6\.0 MiB/g)).toHaveLength(3);
});

test("if etcd is out of space, the hint of health leads to a healthy cluster", async () => {
  const { cluster, run } = await startCliScene();
  fragment(cluster);
  runOutOfSpace(cluster);

  const ailing = await run("health", "--json");
  const hints = JSON.parse(ailing.stdout).findings.flatMap(({ hint }: { hint?: string }) => hint ?? []);
  const [, line = ""] = /`(?:talos-chatops )?(etcd defrag.*?)(?: --root.*)?`/.exec(hints.join()) ?? [];
  expect(ailing.code).toBe(2);

  const plan = await run(...line.split(" "), "--dry-run");
  expect(plan).toMatchObject({ code: 2, stdout: expect.stringMatching(/606\.0 MiB → \D*6\.0 MiB/) });
  expect(cluster.writes()).toEqual([]);

  const done = await run(...line.split(" "), "--yes");
  expect(done).toMatchObject({ code: 0, stdout: expect.stringContaining("606.0 MiB → 6.0 MiB") });
  expect(JSON.parse((await run("health", "--json")).stdout).findings).not.toContainEqual(
    expect.objectContaining({ code: expect.stringMatching(/^etcd_/) }),
  );
});

test("the NOSPACE alarm lets only its own repair past a person's lock, and the hint of unlock leads there", async () => {
  const { cluster, run } = await startCliScene();
  fragment(cluster);
  await run("lock");
  expect((await run("etcd", "defrag", "--without-lock", "--yes")).code).toBe(1);
  runOutOfSpace(cluster);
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
