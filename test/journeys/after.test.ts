/** Staging before production, through the shipped workflows and the built action. Production is the cluster `main`. */

import { describe, expect, it } from "vitest";
import { parse, stringify } from "yaml";
import { startExampleCluster } from "../../playground/example-cluster.ts";
import { keepMainJobs, readExampleWorkflow } from "../../playground/example-workflow.ts";
import { recordNodes } from "../../playground/record-nodes.ts";
import { playgroundStore, readShippedAction } from "../../playground/start-playground.ts";
import {
  commentEvent,
  type EventPayload,
  pushEvent,
  scheduleEvent,
  workflowRunEvent,
} from "../../simulators/github/event-payloads.ts";
import type { Issue } from "../../simulators/github/state.ts";
import { clockAheadVariables } from "../../simulators/process/spawn-node.ts";
import { runWorkflow } from "../../simulators/runner/run-workflow.ts";
import { atEnd } from "../support/at-end.ts";
import { bundles } from "../support/bundles.ts";
import { leadOf, statesIn } from "../support/comment-facts.ts";
import { calm } from "../support/github.ts";
import { watchCluster } from "../support/watch-cluster.ts";
import { startWhole } from "../support/whole-scene.ts";

const nodeFile = "talos/nodes/talos-m02.yaml.j2";
const hourMs = 3_600_000;

/** Adds `staging`, with the same files as `main`. */
function withStaging(text: string, production: object): string {
  const { main } = parse(text).clusters;
  const staging = { ...main, context: "staging", onMerge: "sync" };
  const clusters = { main: { ...main, onMerge: "sync", after: "staging", ...production }, staging };
  return stringify({ clusters }, { aliasDuplicateObjects: false });
}

async function start(production: object) {
  const scene = await startWhole({ drift: {}, speed: 200, settings: (text) => withStaging(text, production) });
  const { repository, root, server, world } = scene;
  // The test starts each run itself.
  await Promise.all([scene.bot.stop(), scene.runner.close()]);
  const options = { root, secrets: "examples/secrets", drift: {}, speed: 200, empty: false, ...calm };
  const { simulated: staging } = await startExampleCluster(options);
  atEnd(watchCluster(staging));

  const own = parse(scene.cluster.talosconfig).contexts;
  const other = { staging: parse(staging.talosconfig).contexts.main };
  const secrets = {
    ...playgroundStore,
    TALOSCONFIG: stringify({ context: "main", contexts: { ...own, ...other } }),
    MAIN: scene.cluster.talosconfig,
    STAGING: stringify({ context: "staging", contexts: other }),
  };

  const path = ".github/workflows/chatops.yaml";
  const example = readExampleWorkflow("chatops");
  const head = () => repository.branches.get("main") ?? "";
  world.push(repository, "main", { [path]: example });
  await recordNodes(scene);
  await recordNodes(scene, { name: "staging", talosconfig: secrets.STAGING });
  const text = repository.objects.files(head())[nodeFile]?.content.toString() ?? "";
  const pull = scene.openPull("label", { [nodeFile]: text.replace("machine:\n", "$&  nodeLabels: { tier: new }\n") });

  const origin = { repository, apiUrl: server.url, sender: world.addUser("alice") };
  const action = await readShippedAction(bundles);
  async function run(
    event: EventPayload,
    { workflow, hoursLater = 0 }: { workflow?: string; hoursLater?: number } = {},
  ) {
    const text = workflow ?? example;
    const environment = clockAheadVariables(hoursLater * hourMs);
    const files = { text: keepMainJobs(text), path, secrets };
    const runner = { ...origin, world, action, actor: origin.sender, environment };
    const jobs = await runWorkflow(files, event, runner);
    expect(jobs.filter(({ state }) => state === "failed").map(({ step }) => step?.log)).toEqual([]);
  }

  await run(workflowRunEvent(origin, pull));
  return {
    ...scene,
    ...{ staging, pull, origin, head, run },
    merge(workflow?: string) {
      const before = head();
      world.mergePullRequest(pull, "bob", "squash");
      return run(pushEvent(origin, { branch: "main", before }), { workflow });
    },
    comments: () => pull.comments.map(({ body }) => body).join("\n"),
  };
}

/** The example with a plan job and an operate job for each cluster, as in the guide. */
function jobForEachCluster({ passesReport }: { readonly passesReport: boolean }): string {
  const { jobs, ...workflow } = parse(readExampleWorkflow("chatops"));
  const { needs, if: condition, concurrency, ...plan } = jobs.plan;
  const expression = (text: string) => ["$", `{{ ${text} }}`].join("");
  const jobsOf = (cluster: string) => {
    const text = stringify({ [`plan-${cluster}`]: plan, [`operate-${cluster}`]: jobs.operate })
      .replaceAll(/(needs[.:] ?)plan/g, `$1plan-${cluster}`)
      .replaceAll(/( +)mode: sync/g, `$&\n$1cluster: ${cluster}`)
      .replaceAll("secrets.TALOSCONFIG", `secrets.${cluster.toUpperCase()}`);
    return parse(text);
  };

  const all = { ...jobsOf("staging"), ...jobsOf("main") };
  all["plan-staging"].outputs.report = expression("steps.plan.outputs.report");
  Object.assign(all["plan-main"], { needs: ["plan-staging", "operate-staging"], if: expression("!cancelled()") });
  if (passesReport) all["plan-main"].steps[0].with.reports = expression("needs.plan-staging.outputs.report");
  return stringify({ ...workflow, jobs: all });
}

/** Returns the reason for which production waits. */
function holdOf({ comments }: Issue): string {
  return leadOf(comments.findLast(({ body }) => body.includes("`main`: ⏳"))?.body);
}

describe("a merge for staging and production", () => {
  it("soaks, whatever a writer comments, and then reaches production on its own runner", async () => {
    const scene = await start({ soak: "2h", runner: "production" });
    const { cluster, comments, origin, pull, repository, run, staging, world } = scene;
    expect(comments()).toMatch(/`staging`\D+2 /);

    await scene.merge();
    expect(holdOf(pull), "staging hasn't synced it").toMatch(new RegExp(`staging\\D+${pull.number}\\b`));
    expect(staging.writes()).not.toEqual([]);

    await run(scheduleEvent(origin));
    world.comment(pull, { author: "github-actions[bot]", body: "`staging` has been healthy since 1970." });
    await run(scheduleEvent(origin), { hoursLater: 1 });
    expect(holdOf(pull), "staging soaks").toMatch(/staging\D+\d{4}[\d :\\-]+ UTC/);

    for (const push of repository.activity) Object.assign(push, { timestamp: new Date(0).toISOString() });
    const comment = world.comment(pull, { author: "alice", body: "/talos sync main/all --dry-run" });
    await run(commentEvent(origin, { issue: pull, comment }));
    expect(pull.comments.at(-1)?.body).toMatch(/order_skipped/);
    expect(cluster.writes()).toEqual([]);

    await run(scheduleEvent(origin), { hoursLater: 2 });
    expect(cluster.writes()).not.toEqual([]);
    expect(statesIn(comments())).not.toContain("waiting");
    expect([...repository.runs.values()].at(-1)?.jobs.flatMap(({ labels }) => labels)).toEqual(["talos", "production"]);
    scene.expectNoSecrets();
  });

  it("reaches production by staging's report, if no job has the credentials of both", async () => {
    const { cluster, merge, origin, pull, repository, run } = await start({});
    await merge(jobForEachCluster({ passesReport: true }));
    expect(holdOf(pull), "staging hasn't synced it").toMatch(new RegExp(`staging\\D+${pull.number}\\b`));
    expect([...repository.runs.values()].at(-1)).toMatchObject({ event: "workflow_dispatch", inputs: {} });

    await run(scheduleEvent(origin), { workflow: jobForEachCluster({ passesReport: false }) });
    expect(holdOf(pull), "nothing is known about staging").toMatch(/staging\D+$/);
    expect(cluster.writes()).toEqual([]);

    await run(scheduleEvent(origin), { workflow: jobForEachCluster({ passesReport: true }) });
    expect(cluster.writes()).not.toEqual([]);
  });
});
