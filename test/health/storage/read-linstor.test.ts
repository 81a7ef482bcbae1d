import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { linstor } from "../../../src/health/operators/linstor.ts";
import { askStorage } from "../../../src/health/storage/ask-storage.ts";
import { drbdSecret, Linstor } from "../../support/world/linstor.ts";
import { threeAndOne, World, type WorldOptions } from "../../support/world/world.ts";
import { holdsIn, readWorld, withField } from "./read-world.ts";

type Nodes = WorldOptions["nodes"];

/** The volume has disks on m2 and m3, and a tie-breaker on m1. */
function start(change: (one: Linstor, world: World) => unknown = () => undefined, nodes?: Nodes) {
  const world = new World({ nodes });
  change(new Linstor(world), world);
  return world;
}

const editAnswer = (path: string, value: unknown) => (one: Linstor, world: World) => {
  const answer = withField(one.listResources(), path.split("."), value);
  world.answersOfPods = () => answer;
};
const threeDisks = { disks: ["m1", "m2", "m3"], diskless: [] };
const allUnreadable = "m1 unreadable, m2 unreadable, m3 unreadable, w1 unreadable";

describe("readStorage() with LINSTOR", () => {
  it.each<[string, Parameters<typeof start>[0], string]>([
    ["a healthy volume", undefined, ""],
    ["a resync", (one) => one.resync("m3"), "m2 last-copy"],
    ["a resync of a third copy", (one) => Object.assign(one, threeDisks).resync("m3"), "m1 recovering, m2 recovering"],
    ["a resync in the disk's state", (one) => one.diskStates.set("m3", "SyncTarget(41.07%)"), "m2 last-copy"],
    ["a failed disk", (one) => one.diskStates.set("m3", "Diskless"), "m2 last-copy"],
    ["an unknown disk state", (one) => one.diskStates.set("m3", "Novel"), "m2 last-copy"],
    ["a single copy", (one) => Object.assign(one, { disks: ["m2"] }), ""],
    ["a volume without DRBD", (one) => Object.assign(one, { disks: ["m2"], diskless: [], hasDrbd: false }), ""],
    ["a lost tie-breaker", (one) => one.isolated.set("m1", "Connecting"), "m2 last-copy, m3 last-copy"],
    ["a client beside the tie-breaker", (one) => Object.assign(one, { clients: ["w1"] }), ""],
    [
      "a client instead of a tie-breaker",
      (one) => Object.assign(one, { diskless: [], clients: ["w1"] }),
      "m2 last-copy, m3 last-copy",
    ],
    [
      "a lost client, which has a vote with an older DRBD",
      (one) => Object.assign(one, { clients: ["w1"] }).isolated.set("w1", "Connecting"),
      "m1 last-copy, m2 last-copy, m3 last-copy",
    ],
    [
      "a lost diskless node of three disks",
      (one) => Object.assign(one, { ...threeDisks, diskless: ["w1"] }).isolated.set("w1", "StandAlone"),
      "",
    ],
    [
      "an UpToDate disk that is cut off from the writer",
      (one) => Object.assign(one, { writer: "m2", diskless: [] }).isolated.set("m3", "Connecting"),
      "m2 last-copy",
    ],
    [
      "two UpToDate disks that are cut off from each other",
      (one) => Object.assign(one, { diskless: [] }).isolated.set("m3", "StandAlone"),
      "m2 last-copy, m3 last-copy",
    ],
    [
      "an UpToDate disk that is about to be resynced",
      editAnswer("1.volumes.0.state.replication_states", { m2: { replication_state: "WFBitMapT" } }),
      "m2 last-copy",
    ],
    [
      "a satellite that doesn't report",
      (one) => one.pods.brokenAgents.add("m3"),
      "m1 last-copy, m1 outdated, m2 last-copy, m2 outdated",
    ],
    [
      "the cached state of a satellite that has stopped",
      (one, world) => {
        editAnswer("0.name", "pvc-1")(one, world);
        one.pods.brokenAgents.add("m3");
      },
      "m1 last-copy, m1 outdated, m2 last-copy, m2 outdated",
    ],
    [
      "an evicted copy that has been replaced",
      (one, world) => {
        one.disks = ["m2", "m3", "w1"];
        one.flags.set("w1", ["INACTIVE", "EVICTED"]);
        world.goDown(world.at("w1"), "off");
      },
      "",
    ],
    ["an answer that isn't a list", (_, world) => Object.assign(world, { answersOfPods: () => ({}) }), allUnreadable],
    ["a resource without layers", editAnswer("0.layer_object", undefined), allUnreadable],
    ["no CSI driver", (_, world) => world.apiPaths.clear(), ""],
  ])("judges %s", async (_, change, holds) => {
    expect(await holdsIn(start(change))).toBe(holds);
  });

  it.each<[string, Parameters<typeof start>[0], boolean]>([
    ["a resync", (one) => one.resync("m3"), true],
    ["a failed disk", (one) => one.diskStates.set("m3", "Diskless"), false],
    ["a split brain", (one) => one.isolated.set("m3", "StandAlone"), false],
  ])("knows whether waiting helps after %s", async (_, change, mayClear) => {
    const { holds } = askStorage(await readWorld(start(change)), [{ node: "m2" }]);

    expect(new Set(holds.map((hold) => hold.mayClear))).toEqual(new Set([mayClear]));
  });

  it("doesn't let the tie-breaker go down together with a disk", async () => {
    const { holds } = askStorage(await readWorld(start()), [{ node: "m1" }, { node: "m2" }]);

    expect(holds[0]?.evidence).toBe("pvc-1 needs 2 of 3 nodes for its quorum, and has 3, on m2, m3, m1");
  });

  it("doesn't let clients stand in for a lost tie-breaker", async () => {
    const world = start(
      (one) => Object.assign(one, { clients: ["w1", "w2"] }).isolated.set("m1", "StandAlone"),
      [...threeAndOne, { name: "w2", role: "worker" }],
    );

    expect(askStorage(await readWorld(world), [{ node: "m2" }]).holds).toMatchObject([
      { evidence: "pvc-1 needs 2 of 3 nodes for its quorum without clients, and has 2, on m2, m3", kind: "last-copy" },
    ]);
  });

  it("doesn't trust a disk that only reaches clients", async () => {
    const world = start(
      (one, world) => {
        one.clients = ["w1", "w2"];
        const sideOf = (node: string) => ["m1", "m2"].includes(node);
        const answer = one.listResources();
        for (const { node_name, layer_object } of answer) {
          for (const [peer, connection] of Object.entries(layer_object.drbd?.connections ?? {}))
            connection.connected = sideOf(peer) === sideOf(node_name);
        }
        world.answersOfPods = () => answer;
      },
      [...threeAndOne, { name: "w2", role: "worker" }],
    );

    const { holds } = askStorage(await readWorld(world), [{ node: "m2" }]);
    expect(holds[0]?.evidence).toBe(
      "pvc-1 has 0 of 2 up-to-date replicas, and LINSTOR can't confirm the data on m2, m3",
    );
  });

  it("waits while the controller fails for a satellite that it has just lost", async () => {
    const world = start();
    await world.time.elapse(2_000);
    world.goDown(world.at("m3"), "off");

    const { verdict, holds } = askStorage(await readWorld(world), [{ node: "m2" }]);
    expect([verdict, holds[0]?.mayClear]).toEqual(["unknown", true]);
  });

  it.each(["linstor-satellite.m2-x7k2p", "linstor-satellite-m2-x7k2p"])("recognizes the pod %s", (name) => {
    expect(name).toMatch(linstor.storage?.podName ?? /^$/);
  });

  it.each([
    [{}, "yes"],
    [{ disks: ["m2"] }, "no"],
    [{ disks: ["m2"], diskless: [], hasDrbd: false }, "no"],
  ])("answers a wipe of m2 for %j with %s", async (layout, verdict) => {
    const storage = await readWorld(start((one) => Object.assign(one, layout)));

    expect(askStorage(storage, [{ node: "m2", keptFolders: [] }]).verdict).toBe(verdict);
  });

  it.each<[string, Parameters<typeof start>[0]]>([
    [
      "client certificate",
      (one) => Object.assign(Object.assign(one, { requiresCertificate: true }).pods, { ports: [3370, 3371] }),
    ],
    ["status 302", (one) => Object.assign(one, { requiresToken: true })],
    ["doesn't run in this cluster", (one) => one.pods.remove("linstor-controller")],
  ])("gives the reason '%s', and offers a check", async (reason, change) => {
    const { verdict, holds } = askStorage(await readWorld(start(change)), [{ node: "m2" }]);

    expect(verdict).toBe("unknown");
    expect(holds[0]?.evidence).toContain(reason);
    expect(holds[0]?.advice).toContain("`storage: LINSTOR`");
  });

  it.each([
    undefined,
    editAnswer("0.name", `pvc ${drbdSecret}`),
    editAnswer("0.volumes.0.state.disk_state", drbdSecret),
  ])("keeps neither the secret nor free text (%#)", async (change) => {
    expect(JSON.stringify(await readWorld(start(change)))).not.toContain(drbdSecret);
  });

  it("reports an outage if no disk is up to date", async () => {
    const world = start((one) => one.diskStates.set("m2", "Outdated").set("m3", "Inconsistent"));

    expect(await readWorld(world)).toMatchObject([{ state: { outage: expect.stringContaining("1 volume") } }]);
  });
});

/**
 * The recorded answers are from a real controller and real satellites of v1.36.0, with scripted events instead of DRBD.
 * We replaced the secret, and only kept the fields that the stand-in has.
 */
describe("Linstor", () => {
  const recorded: Record<string, unknown> = JSON.parse(
    readFileSync(new URL("../../support/world/linstor-answers.json", import.meta.url), "utf8"),
  );
  const withClient = { clients: ["w1"], writer: "w1" };

  describe.each<[string, (one: Linstor) => unknown, string]>([
    ["a volume without DRBD", (one) => Object.assign(one, { disks: ["m2"], diskless: [], hasDrbd: false }), ""],
    ["a healthy volume", () => undefined, ""],
    ["a resync", (one) => one.resync("m3"), "m2 last-copy"],
    [
      "a split brain",
      (one) => Object.assign(one, { writer: "m2" }).isolated.set("m3", "StandAlone"),
      "m1 last-copy, m2 last-copy",
    ],
    ["a client", (one) => Object.assign(one, withClient), ""],
    [
      "a stopped satellite",
      (one) => Object.assign(one, withClient).pods.brokenAgents.add("m3"),
      "m1 last-copy, m1 outdated, m2 last-copy, m2 outdated, w1 last-copy, w1 outdated",
    ],
  ])("with %s", (name, change, holds) => {
    it("answers like the real controller", () => {
      const one = new Linstor(new World());
      change(one);

      const answer = one.listResources().toSorted((a, b) => a.node_name.localeCompare(b.node_name));
      expect(JSON.parse(JSON.stringify(answer))).toEqual(recorded[name]);
    });

    it("is judged by the real controller's answer", async () => {
      const world = start((_, world) => Object.assign(world, { answersOfPods: () => recorded[name] }));

      expect(await holdsIn(world)).toBe(holds);
    });
  });
});
