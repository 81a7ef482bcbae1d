/** Each way in which a change can reach the nodes. `test/journeys/promises.test.ts` holds all of them to the same promises. */

import { appendFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { expect } from "vitest";
import { readExampleWorkflow, runExampleWorkflow } from "../../playground/example-workflow.ts";
import { recordNodes } from "../../playground/record-nodes.ts";
import { playgroundStore } from "../../playground/start-playground.ts";
import {
  commentEvent,
  dispatchEvent,
  type EventPayload,
  pushEvent,
  scheduleEvent,
  workflowRunEvent,
} from "../../simulators/github/event-payloads.ts";
import type { Comment, Issue } from "../../simulators/github/state.ts";
import { bundles } from "./bundles.ts";
import { dashboardsOf, nightly } from "./dashboard.ts";
import { runCli } from "./run-cli.ts";
import { saveTalosconfig } from "./save-talosconfig.ts";
import { copyCommand } from "./shown-commands.ts";
import { startWhole } from "./whole-scene.ts";

export interface WayIn {
  readonly name: string;
  readonly needsBot?: boolean;
  /** Brings the change to talos-m02, and returns when nothing runs any more. */
  start(scene: HeldChange): Promise<unknown>;
  /** Where its owner reads about it. */
  readonly place: "pull request" | "dashboard" | "commit" | "terminal";
}

export const waysIn: readonly WayIn[] = [
  {
    name: "a comment on a pull request",
    place: "pull request",
    start: ({ ask, pull }) => ask(pull, "/talos apply talos-m02"),
  },
  {
    name: "a comment on the dashboard",
    place: "dashboard",
    async start({ ask, commit, dashboard, night }) {
      await night();
      commit();
      // Without a pull request, the change is a surprise.
      const replies = await ask(dashboard(), "/talos sync");
      await ask(dashboard(), copyCommand(replies.join("\n"), "sync @plan-"));
    },
  },
  {
    name: "a label",
    place: "pull request",
    needsBot: true,
    async start({ pull, settled, world }) {
      world.addLabel(pull, "talos/apply/talos-m02", "alice");
      await settled();
    },
  },
  {
    name: "a dispatch",
    place: "commit",
    async start({ commit, origin, run }) {
      commit();
      const jobs = await run(dispatchEvent(origin, { command: "sync" }));
      const command = copyCommand(jobs.map(({ step }) => step?.summary).join("\n"), "sync @plan-");
      return run(dispatchEvent(origin, { command }));
    },
  },
  {
    name: "a merge",
    place: "pull request",
    async start({ origin, pull, pushed, run, world }) {
      await run(workflowRunEvent(origin, pull));
      await pushed(() => world.mergePullRequest(pull, "renovate[bot]", "squash"));
    },
  },
  { name: "a push", place: "commit", start: ({ commit, pushed }) => pushed(commit) },
  {
    name: "the schedule",
    place: "commit",
    start({ commit, origin, run }) {
      commit();
      return run(scheduleEvent(origin));
    },
  },
  { name: "the CLI", place: "terminal", start: ({ cli }) => cli("apply", "talos-m02", "--yes") },
];

export const changedField = "vm.dirty_ratio";

const nodeFile = "talos/nodes/talos-m02.yaml.j2";
const backup = { apiVersion: "v1", kind: "ConfigMap", namespace: "default", name: "backup" };

export type HeldChange = Awaited<ReturnType<typeof startHeldChange>>;

/** Starts a lone owner's cluster with one runner. A check holds up every change for `patience`, until `finishBackup`. */
export async function startHeldChange({ hasBot, patience }: { readonly hasBot: boolean; readonly patience: string }) {
  const check = JSON.stringify({ ...backup, expr: "true", timeout: patience });
  const solo = `    onMerge: sync\n    approvals: { change: none }\n    checks: [${check}]\n    snapshots: { beforeControlPlanes: false }\n`;
  const editExample = (root: string) => appendFile(join(root, ".github", "talos-chatops.yaml"), solo);
  // With a check, `setup` schedules five syncs a day. Without them, the owner would be asked to run it.
  const files = { ".github/workflows/talos-sync.yaml": readExampleWorkflow("sync").replace("7 4 ", "7 4,9,14,18,23 ") };
  const scene = await startWhole({ drift: {}, speed: 200, atOnce: 1, editExample, files });
  const { cluster, repository, root, runner, server, world } = scene;
  if (!hasBot) await scene.bot.stop();
  await recordNodes(scene);

  const head = () => repository.branches.get("main") ?? "";
  const text = String(repository.objects.files(head())[nodeFile]?.content);
  // A check holds up only a change that needs a reboot, as `env` does.
  const change = {
    [nodeFile]: text.replace(
      "machine:\n",
      `$&  sysctls: { ${changedField}: "11" }\n  env: { GRPC_GO_LOG_SEVERITY_LEVEL: info }\n`,
    ),
  };
  const reach = await saveTalosconfig(root, cluster.talosconfig);
  await writeFile(join(root, nodeFile), change[nodeFile]);

  const origin = { repository, apiUrl: server.url, sender: world.addUser("alice") };
  const renovate = world.addUser("renovate[bot]", { type: "Bot" });
  const printed: string[] = [];

  /** While this run has the only runner, the bot's runs wait. */
  const run = async (event: EventPayload, actor = origin.sender) => {
    const commands = hasBot ? "bot" : "chatops";
    runner.online = false;
    const jobs = await runExampleWorkflow(
      event.payload["schedule"] === nightly ? "schedule" : commands,
      event,
      { ...scene, bundles },
      { actor },
    );
    runner.online = true;
    return jobs;
  };

  /** Runs what a comment starts, and returns the replies. */
  const answer = async (issue: Issue, comment: Comment) => {
    await (hasBot ? scene.settled() : run(commentEvent(origin, { issue, comment })));
    return scene.answersTo(comment);
  };

  return {
    ...scene,
    ...{ origin, head, run, answer, printed },
    pull: scene.openPull("dirty-ratio", change),
    dashboard: () => dashboardsOf(scene)[0] ?? expect.fail("there is no dashboard"),
    night: () => run(scheduleEvent(origin, nightly)),
    /** Puts the change on the default branch, without a run. */
    commit: () => world.push(repository, "main", change, { author: "alice" }),
    /** Runs the workflow for a push. Its actor is a bot, so the event names nobody to tell. */
    pushed(push: () => unknown) {
      const before = head();
      world.push(repository, "main", { "README.md": "The owner has pushed before." }, { author: "alice" });
      push();
      return run(pushEvent(origin, { branch: "main", before }), renovate);
    },
    async ask(issue: Issue, body: string) {
      // A command must be at least a second newer than its commit.
      await setTimeout(1100);
      return answer(issue, scene.say(body, { on: issue }));
    },
    async cli(...args: string[]) {
      const { stdout, stderr } = await runCli([...args, ...reach], {
        environment: playgroundStore,
      });
      printed.push(stdout + stderr);
      return stdout;
    },
    finishBackup() {
      const { apiVersion, kind, ...metadata } = backup;
      cluster.kubernetes.apply({ apiVersion, kind, metadata });
    },
    hasStarted: () => cluster.kubernetes.get("configmaps", "talos-chatops-history", "talos-chatops") !== undefined,
    hasChange: () => String(Buffer.from(cluster.node("talos-m02").machine.activeConfig ?? [])).includes(changedField),
  };
}
