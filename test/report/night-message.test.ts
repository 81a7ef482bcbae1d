/** What the phone says when an operation ends: what happened, and whether it is urgent. */
import { expect, it } from "vitest";
import { noticeOf } from "../support/world/notice-of.ts";
import { operateScene, type Scene, type SceneOptions } from "../support/world/operate-scene.ts";
import { needsNoReboot, syncing } from "../support/world/sync-configs.ts";

const upgrade = syncing({}, { talos: "v1.13.9" });

it("a notice has the cause, the cluster's state and the next step, in this order", async () => {
  const scene = await operateScene({ ...upgrade, faults: { m2: "never-returns" } });

  expect(await noticeOf(scene, await scene.operate("sync"))).toMatchObject({
    title: "sync failed on m2 in cluster main",
    text: expect.stringMatching(
      /^m2 didn't come back .*\n\nThe cluster is still available \(3 of 4 nodes ready\), so this isn't urgent\. Don't reboot another control plane node/,
    ),
    hint: expect.stringContaining("`/talos continue`"),
  });
});

interface Trouble {
  readonly name: string;
  readonly options?: SceneOptions;
  readonly before?: (scene: Scene) => void;
  readonly after?: (scene: Scene) => void;
  readonly says: string;
}

const unknown = "The cluster may be down: this run couldn't confirm";
const troubles: readonly Trouble[] = [
  { name: "Kubernetes doesn't answer", after: ({ world }) => world.unreachable.add("kubernetes"), says: unknown },
  {
    name: "only Kubernetes answers",
    after: ({ world }) => world.unreachable.add("m1").add("m3"),
    says: unknown,
  },
  {
    name: "a second etcd member is silent",
    after: ({ world }) => world.unreachable.add("m1"),
    says: "The cluster may be down: too few etcd members",
  },
  {
    name: "the only worker is dead",
    options: { ...upgrade, faults: { w1: "never-returns" } },
    says: "Your apps may be down: 0 of 1 node",
  },
  {
    name: "a node in service keeps a change that has failed",
    options: { ...syncing({}, { machine: needsNoReboot }), settings: "    operations: { autoRevert: false }\n" },
    before({ world }) {
      world.defects = ({ config, node }) =>
        node.name === "m3" && Buffer.from(config).includes("max_map_count") ? [{ part: "node" }] : [];
    },
    says: "Your apps may be down",
  },
];

it.each(troubles)("a notice doesn't say that it can wait if $name", async ({ options, before, after, says }) => {
  const scene = await operateScene(options ?? { ...upgrade, faults: { m2: "never-returns" } });
  before?.(scene);
  const result = await scene.operate("sync");
  after?.(scene);

  const notice = await noticeOf(scene, result);

  expect(notice?.text).toMatch(new RegExp(`\n\n${says}[^.]*\\. This is urgent\\.`));
});

it("a notice says that the cluster's state is unknown if the run has no time to look", async () => {
  const scene = await operateScene({ ...upgrade, faults: { m2: "never-returns" } });
  const notice = await noticeOf(scene, await scene.operate("sync"), AbortSignal.abort());

  expect(notice?.text).toContain("state is unknown");
  expect(notice?.text).not.toMatch(/urgent|may be down/);
});

it("a worker that may be off is no reason to get up", async () => {
  const settings = "    operations: { mayBeOff: [w1] }\n";
  const scene = await operateScene({ ...upgrade, settings, faults: { w1: "never-returns" } });

  expect((await noticeOf(scene, await scene.operate("sync")))?.text).toContain("still available (3 of 3");
});

it("a notice doesn't say that missing apps can wait", async () => {
  const scene = await operateScene(upgrade);
  scene.world.apps.stateOf = () => ({ ready: false });

  const notice = await noticeOf(scene, await scene.operate("sync"));
  expect(notice?.text).toMatch(
    /\(default\/app.*\n\nThe nodes are ready, but default\/app didn't recover .* This is urgent/,
  );
  expect(notice?.hint).toContain("`/talos abort` and then `/talos sync`");
});

it("the notice of a resumed operation lists the nodes that an earlier run has finished", async () => {
  const scene = await operateScene(upgrade);
  const process = scene.world.process("killed");
  process.afterWrite = (what) => Object.assign(process, { dead: what === "cordon m2" });
  await scene.operate("sync", { process });

  expect((await noticeOf(scene, await scene.continue()))?.text).toMatch(/Done: w1, m\d, m\d, m\d\./);
});
