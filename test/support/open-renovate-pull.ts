/** Renovate's pull request for a Talos update in the playground, and the example workflows that it starts. */

import { type ExampleOptions, readExampleWorkflow, runExampleWorkflow } from "../../playground/example-workflow.ts";
import { recordNodes } from "../../playground/record-nodes.ts";
import type { Playground } from "../../playground/start-playground.ts";
import {
  commentEvent,
  type EventPayload,
  pushEvent,
  scheduleEvent,
  workflowRunEvent,
} from "../../simulators/github/event-payloads.ts";
import type { MergeMethod } from "../../simulators/github/merges.ts";

const template = "talos/machineconfig.yaml.j2";
const oldNode = { version: "v1.11.4", edits: [[":v1.11.5", ":v1.11.4"]] } as const;

/** The playground's drift for nodes that match the default branch before the update. */
export const beforeUpdate = { "talos-m01": oldNode, "talos-m02": oldNode, "talos-m03": oldNode };

/** Opens the pull request. It also undoes `editBase`, a change to the template on the default branch. */
export async function openRenovatePull(playground: Playground, bundles: string, editBase = (text: string) => text) {
  const { repository, server, world } = playground;
  const head = () => repository.branches.get("main") ?? "";
  const updated = repository.objects.files(head())[template]?.content.toString() ?? "";
  world.push(repository, "main", {
    [template]: editBase(updated.replace(":v1.11.5", ":v1.11.4")),
    ".github/workflows/bot.yaml": readExampleWorkflow("bot"),
    ".github/workflows/schedule.yaml": readExampleWorkflow("schedule"),
    ".github/workflows/sync.yaml": readExampleWorkflow("sync").replace("talos-chatops.yaml", "bot.yaml"),
  });
  // A repair has to do without the record, which is stored in Kubernetes.
  if (playground.cluster.kubernetes.canWrite) await recordNodes(playground);

  const [author, branch] = ["renovate[bot]", "renovate/talos"];
  world.addUser(author, { type: "Bot" });
  world.push(repository, branch, { [template]: updated }, { author });
  const issue = world.openPullRequest({ base: repository, branch, author, title: "Update Talos to v1.11.5" });
  const origin = { repository, apiUrl: server.url, sender: world.addUser("alice") };
  const run = (name: string, event: EventPayload, options?: ExampleOptions) =>
    runExampleWorkflow(name, event, { ...playground, bundles }, options);
  return {
    issue,
    plan: () => run("bot", workflowRunEvent(origin, issue)),
    merge(method: MergeMethod, options?: ExampleOptions, by = "bob") {
      const before = head();
      world.mergePullRequest(issue, by, method);
      return run("bot", pushEvent(origin, { branch: "main", before }), options);
    },
    /** Without a cron, it runs the jobs that the scheduled sync calls. */
    schedule: (options?: ExampleOptions, cron?: string) =>
      run(cron ? "schedule" : "bot", scheduleEvent(origin, cron), options),
    /** Without the bot. */
    say: (body: string, options?: ExampleOptions) =>
      run(
        "chatops",
        commentEvent(origin, { issue, comment: world.comment(issue, { author: "alice", body }) }),
        options,
      ),
  };
}
