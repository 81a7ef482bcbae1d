/** From `setup` to Renovate's merged update, in a repository whose configs Terraform writes. */

import { expect, test } from "vitest";
import { recordNodes } from "../../playground/record-nodes.ts";
import { pushEvent, scheduleEvent } from "../../simulators/github/event-payloads.ts";
import type { Issue } from "../../simulators/github/state.ts";
import { settings } from "../support/action-scene.ts";
import { textsOf } from "../support/clone-for-setup.ts";
import { approvalBy, forecastOf, livePlanFooter, statesIn } from "../support/comment-facts.ts";
import { problemsOf } from "../support/dashboard.ts";
import { severitiesIn } from "../support/shown-steps.ts";
import { type FirstDay, routeToApiServers, startFirstDay } from "../support/start-first-day.ts";
import { variablesFile, variablesWith } from "../support/terraform-versions.ts";

const running = { talos: "v1.11.4", kubernetes: "v1.34.3" };
const updated = { ...running, talos: "v1.11.5" };

const textOf = ({ comments }: Issue) => comments.map(({ body }) => body).join("\n");

// The steps share one repository, because each needs what `setup` has put there.
test("a Terraform repository gets its updates with nothing but a talosconfig", async () => {
  const day = await startFirstDay({ terraform: running });
  await routeToApiServers(day);
  const before = describeNodes(day);
  expect(new Set(before.map(({ schematic }) => schematic)).size).toBe(2);

  await setUp(day);
  const pull = await planUpdate(day);
  await mergeUpdate(day, pull);

  expect(describeNodes(day)).toEqual(before.map((node) => ({ ...node, version: updated.talos })));

  await pushWithoutApproval(day);
  expectNoSecrets(day);
});

async function setUp(day: FirstDay): Promise<void> {
  const { repository } = day;
  const text = await day.setup("--reviewers bob --on-merge sync --yes");
  expect(severitiesIn(text), text).not.toContain("error");
  expect(day.merge()).toHaveProperty([settings]);
  await recordNodes(day, { environment: {} });

  const stored = [repository, ...repository.environments.values()].flatMap(({ secrets }) => Object.keys(secrets ?? {}));
  expect(new Set(stored)).toEqual(new Set(["TALOSCONFIG"]));
}

async function planUpdate(day: FirstDay): Promise<Issue> {
  const pull = openPull(day, "renovate[bot]", { [variablesFile]: variablesWith(updated) });

  expect(await day.check(pull), textOf(pull)).toContainEqual(expect.stringMatching(/^plan done/));

  expect(pull.comments).toHaveLength(1);
  expect(textOf(pull)).toMatch(livePlanFooter);
  expect(textOf(pull)).toMatch(/v1\.11\.4.* → .*v1\.11\.5/);
  expect(textOf(pull)).toContain(forecastOf("sync"));
  return pull;
}

async function mergeUpdate(day: FirstDay, pull: Issue): Promise<void> {
  await merge(day, pull);

  const result = pull.comments.at(-1)?.body;
  expect(statesIn(result), result).toEqual([expect.stringMatching(/^done/)]);
  expect(result).toContain(approvalBy("bob"));
}

/** Nobody has approved this version, so the next merge must not bring it to the nodes. */
async function pushWithoutApproval(day: FirstDay): Promise<void> {
  const { world, repository, cluster, from } = day;
  const writes = cluster.writes().length;
  world.push(repository, "main", { [variablesFile]: variablesWith({ ...updated, kubernetes: "v1.34.5" }) });

  const unrelated = openPull(day, "alice", {
    [variablesFile]: `# Our versions\n${textsOf(repository)[variablesFile]}`,
  });
  await day.check(unrelated);
  await merge(day, unrelated);
  await day.trigger(scheduleEvent(from, "17 5 * * *"));

  expect(cluster.writes()).toHaveLength(writes);
  expect(problemsOf({ repository })).toMatchObject([{ state: "open", body: expect.stringContaining("talos-m01") }]);
  expect(day.finished.at(-1)?.step?.summary).toContain("1.34.5");
}

function expectNoSecrets({ server, finished, secrets }: FirstDay): void {
  const published = JSON.stringify([server.requests, finished.map(({ step }) => [step?.summary, step?.outputs])]);
  expect(secrets.filter((secret) => published.includes(secret))).toEqual([]);
}

function openPull({ world, repository }: FirstDay, author: string, files: Record<string, string>): Issue {
  const branch = `update-${repository.issues.size}`;
  world.addUser(author, { type: author.endsWith("[bot]") ? "Bot" : "User" });
  world.push(repository, branch, files, { author });
  return world.openPullRequest({ base: repository, branch, author });
}

/** bob approves and merges, as code owner and reviewer of the environment. Nobody approves a run after that. */
function merge(day: FirstDay, pull: Issue) {
  const { world, repository, from } = day;
  const before = repository.branches.get("main") ?? "";
  world.reviewPullRequest(pull, { author: "bob", state: "APPROVED" });
  world.mergePullRequest(pull, "bob");
  return day.trigger(pushEvent(from, { branch: "main", before }), {
    review: async (run, environment) => world.review(run, environment, "bob", "rejected"),
  });
}

function describeNodes({ cluster }: FirstDay) {
  return cluster.nodes.map(({ machine }) => ({
    version: machine.booted.version,
    schematic: machine.booted.schematic?.id,
    config: Buffer.from(machine.activeConfig ?? []).toString(),
  }));
}
