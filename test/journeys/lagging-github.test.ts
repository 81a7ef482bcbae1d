/**
 * Commands with and without the bot, on a GitHub that lags. Each command runs once.
 *
 * `LAG_SEEDS="20 100"` runs each journey with 20 seeds, from seed 100 on.
 */
import { describe, expect, it } from "vitest";
import { startLag } from "../../simulators/github/start-lag.ts";
import type { Issue } from "../../simulators/github/state.ts";
import { openPull, storeEnvironment } from "../support/action-scene.ts";
import { atEnd } from "../support/at-end.ts";
import { statesIn } from "../support/comment-facts.ts";
import { startFirstDay } from "../support/start-first-day.ts";
import { startWhole, type WholeScene } from "../support/whole-scene.ts";

const [count = 1, first = 1] = process.env["LAG_SEEDS"]?.split(" ").map(Number) ?? [];
const seeds = Array.from({ length: count }, (_, index) => first + index);
const maxLagMs = 1_500;

type Scene = Pick<WholeScene, "world" | "server" | "cluster">;

function lag({ world, server }: Scene, seed: number): void {
  const stop = startLag(world.state, server, { seed, maxLagMs });
  atEnd(async () => stop());
}

const rebooted = ({ cluster }: Scene) =>
  cluster.writes().flatMap(({ method, node }) => (method.includes("Reboot") ? node : []));

/** The first lines of comments that were posted more than once. */
function repeatedComments({ comments }: Issue): readonly string[] {
  const markers = comments.flatMap(({ body }) => /^<!-- talos-chatops .*/.exec(body) ?? []);
  return markers.filter((marker, index) => markers.indexOf(marker) !== index);
}

describe.concurrent.each(seeds)("while GitHub lags (seed %i)", (seed) => {
  it("setup works, and then both diffs and a command without the bot", async () => {
    const day = await startFirstDay({ drift: {} });
    lag(day, seed);
    await day.setup("--reviewers bob --backups none --yes", storeEnvironment);
    day.merge();

    const issue = openPull(day);
    await day.check(issue);
    await day.say(issue, "/talos reboot talos-m02");

    const checks = [...day.repository.checkRuns.values()].filter(({ name }) => name.startsWith("talos plan"));
    const failed = day.finished.filter(({ state }) => state !== "done");
    expect(failed.flatMap(({ step }) => step?.annotations.map(({ message }) => message)).join("\n")).toBe("");
    expect(checks.map(({ status }) => status)).toEqual(["completed", "completed"]);
    expect(rebooted(day)).toEqual(["talos-m02"]);
    expect(repeatedComments(issue)).toEqual([]);
  });

  it("the bot relays a label that is approved, and a comment that is rejected in the environment", async () => {
    const scene = await startWhole({ speed: 200 });
    lag(scene, seed + 1_000_000);

    const labelled = scene.label("talos/reboot/talos-m02");
    const rejected = scene.say("/talos reboot talos-m03");
    scene.world.review(await scene.inReview(rejected), "talos-main", "bob", "rejected");
    await scene.approve(labelled);
    await scene.settled();

    const conclusions = [labelled, rejected].map((request) =>
      scene.runsOf(request).map(({ conclusion }) => conclusion),
    );
    expect(conclusions).toEqual([["success"], ["failure"]]);
    const rejection = scene.answersTo(rejected).find((body) => body.includes("## `/talos reboot talos-m03`"));
    expect(statesIn(rejection)).toEqual(["stopped"]);
    expect(rejection).toMatch(/^## .*\*\*bob\*\*/m);
    expect(rebooted(scene)).toEqual(["talos-m02"]);
    expect(repeatedComments(scene.issue)).toEqual([]);
  });
});
