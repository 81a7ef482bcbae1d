import { readFileSync } from "node:fs";
import { Ajv } from "ajv";
import { describe, expect, it } from "vitest";
import { askStorage } from "../../../src/health/storage/ask-storage.ts";
import { Mayastor } from "../../support/world/mayastor.ts";
import { World } from "../../support/world/world.ts";
import { holdsIn, readWorld, withField } from "./read-world.ts";

type Change = (mayastor: Mayastor, world: World) => unknown;

/** The volume has replicas on m2 and m3, and its target on m2. */
function start(change?: Change) {
  const world = new World();
  const mayastor = new Mayastor(world);
  change?.(mayastor, world);
  return { world, mayastor };
}

const editAnswer = (path: string, value: unknown) => (mayastor: Mayastor, world: World) => {
  const answer = withField(mayastor.listVolumes(0, 1), path.split("."), value);
  world.answersOfPods = () => answer;
};
const set = (fields: Partial<Mayastor>) => (mayastor: Mayastor) => Object.assign(mayastor, fields);
const three = set({ wanted: 3, replicas: ["m1", "m2", "m3"] });
const unpublished = set({ target: undefined });
const unrated = set({ target: undefined, reportsHealth: false });
const lostTarget = set({ target: "w1", hasLostTarget: true });
const allUnreadable = "m1 unreadable, m2 unreadable, m3 unreadable, w1 unreadable";

const cases: readonly [string, Change | undefined, string][] = [
  ["a healthy volume", undefined, ""],
  ["a rebuild", (one) => one.rebuild("m3"), "m2 last-copy"],
  ["a rebuild of a third copy", (one) => three(one).rebuild("m3"), "m1 recovering, m2 recovering"],
  ["a rebuild by a target elsewhere", (one) => set({ target: "w1" })(one).rebuild("m3"), "m2 last-copy, w1 recovering"],
  ["a target elsewhere", set({ target: "w1" }), ""],
  ["a last copy", (one) => one.full.add("m3"), "m2 last-copy"],
  ["a third copy that can't recover", (one) => three(one).full.add("m3"), ""],
  ["a single copy", set({ wanted: 1, replicas: ["m2"] }), ""],
  ["an unpublished volume", unpublished, ""],
  ["an unpublished volume with an outdated replica", (one) => unpublished(one).rebuild("m3"), "m2 last-copy"],
  ["an unpublished volume of unknown health", unrated, ""],
  [
    "the cached state of an engine that has stopped",
    (one) => one.pods.brokenAgents.add("m3"),
    "m2 last-copy, m2 outdated",
  ],
  ["a target that is unreachable", editAnswer("entries.0.state.target", undefined), "m2 recovering, m3 recovering"],
  ["a target that has crashed", lostTarget, "m2 recovering, m3 recovering"],
  ["a crashed target of a last copy", (one) => lostTarget(one).full.add("m3"), "m2 last-copy"],
  ["a crashed target of a single copy", (one) => set({ wanted: 1, replicas: ["m2"] })(lostTarget(one)), ""],
  ["a target that crashed before the volume was unpublished", (one) => unpublished(lostTarget(one)), ""],
  [
    "a target that has shut down cleanly",
    (one, world) => editAnswer("entries.0.state.health.cleanReplicas", 2)(lostTarget(one), world),
    "",
  ],
  [
    "a crashed target in an older release",
    (one) => set({ reportsHealth: false })(lostTarget(one)),
    "m2 last-copy, m3 last-copy",
  ],
  ["a volume that is being purged", editAnswer("entries.0.spec.status", "Purging"), ""],
  ["a whole etcd", (one) => one.addEtcd(["m1", "m2", "w1"]), ""],
  ["an etcd that lacks a member", (one) => one.addEtcd(["m1", "w1"]), "m1 last-copy, w1 last-copy"],
  ["an API with TLS", (one) => Object.assign(one.pods, { ports: [8080] }), ""],
  ["a CRD that is left over", (one) => one.pods.remove("openebs-"), ""],
  ["no REST pod", (one) => one.pods.remove("openebs-api-rest"), allUnreadable],
  ["an answer without entries", editAnswer("entries", undefined), allUnreadable],
  ["a volume without replicas", editAnswer("entries.0.state.replica_topology", undefined), allUnreadable],
  ["a list that never ends", editAnswer("next_token", 1), allUnreadable],
];

describe("readStorage() with Mayastor", () => {
  it.each(cases)("judges %s", async (_, change, holds) => {
    expect(await holdsIn(start(change).world)).toBe(holds);
  });

  it("doubts the status while an engine has only just started", async () => {
    const { world } = start(unpublished);
    await world.time.pass(
      new Promise((resolve) => {
        world.reboot(world.at("m3"));
        world.time.after(60_000, () => resolve(undefined));
      }),
    );

    expect(await holdsIn(world)).toBe("m2 outdated");
  });

  it("says why the healthy replicas of a crashed target hold their nodes", async () => {
    const { holds } = askStorage(await readWorld(start(lostTarget).world), [{ node: "m2" }]);

    expect(holds).toMatchObject([{ mayClear: true, evidence: expect.stringContaining("has lost its target") }]);
  });

  it("finds a volume that a deletion has moved to an earlier page", async () => {
    const { world, mayastor } = start(set({ volumeCount: 502 }));
    const { answersOfPods } = world;
    const shifted = [mayastor.listVolumes(501, 500)];
    world.answersOfPods = (request) =>
      (request.query?.["starting_token"] === "500" && shifted.pop()) || answersOfPods(request);

    expect(await readWorld(world)).toMatchObject([{ state: { volumes: { length: 502 } } }]);
  });

  it.each<[string, Change | undefined, string]>([
    ["two copies", undefined, "yes"],
    ["a single copy", set({ wanted: 1, replicas: ["m2"] }), "no"],
    ["an unpublished volume of unknown health", unrated, "no"],
  ])("answers a wipe with %s", async (_, change, verdict) => {
    const storage = await readWorld(start(change).world);

    expect(askStorage(storage, [{ node: "m2", keptFolders: [] }]).verdict).toBe(verdict);
  });

  it.each<[string, Change | undefined, string]>([
    ["healthy", undefined, "yes"],
    ["degraded", (one) => one.rebuild("m3"), "no"],
  ])("remembers that a volume was %s when an older release unpublishes it", async (_, change, verdict) => {
    const { world, mayastor } = start(change);
    const earlier = await readWorld(world);
    unrated(mayastor);

    expect(askStorage(await readWorld(world, earlier), [{ node: "m2", keptFolders: [] }]).verdict).toBe(verdict);
  });
});

describe("Mayastor", () => {
  const document = JSON.parse(
    readFileSync(new URL("../../support/world/mayastor-openapi.json", import.meta.url), "utf8"),
  );
  const isValid = new Ajv({ strict: false }).compile({ ...document, $ref: "#/components/schemas/Volumes" });

  it("answers as the OpenAPI document of v2.12.2 describes", () => {
    const answers = cases.map(([, change]) => start(change).mayastor.listVolumes(0, 1));

    expect(answers.filter((answer) => !isValid(answer))).toEqual([]);
    expect(isValid(withField(answers[0], ["entries", "0", "state", "status"], "Fine"))).toBe(false);
  });
});
