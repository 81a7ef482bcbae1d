/** Connects the page to a playground: shows the pull request and executes the user's actions. */

import type { Issue, Repository } from "../../simulators/github/state.ts";
import { parseCommand } from "../../src/chatops/parse-command.ts";
import { type Page, type PageActions, startPage } from "../page/start-page.ts";
import { describeScene } from "./describe-scene.ts";
import { formatLabel } from "./format-label.ts";
import type { Scene } from "./scene.ts";
import { type SceneOptions, startScene } from "./start-scene.ts";
import { suggestNext } from "./suggest-next.ts";

export interface DemoOptions extends SceneOptions {
  readonly scenario: string;
  /** 0 picks a free port. */
  readonly port: number;
}

/** Commands that you can try as labels. */
const labels = ["diff", "status", "apply talos-m03", "upgrade talos-m02"].flatMap((line) => {
  const parsed = parseCommand(line);
  const label = parsed.kind === "command" ? formatLabel(parsed.command) : undefined;
  return label === undefined ? [] : [label];
});

export async function startDemo({ scenario, port, ...options }: DemoOptions): Promise<Page & { scene(): Scene }> {
  let scene = await startScene(scenario, options);
  let restarts = Promise.resolve();
  const restart: PageActions["restart"] = (form) => {
    const done = restarts.then(async () => {
      const old = scene;
      scene = await startScene(form.scenario, options);
      await old.stop();
    });
    // The page shows the error, and keeps the old scene.
    restarts = done.catch(() => {});
    return done;
  };
  const parts = {
    describe: () => describeScene(scene, labels),
    readLog: (run: number) => readLog(run, scene),
    actions: () => ({ ...actionsOf(scene), restart }),
  };
  const page = await startPage(parts, port).catch(async (error: unknown) => {
    await scene.stop();
    throw error;
  });
  return {
    url: page.url,
    scene: () => scene,
    async close() {
      await page.close();
      await restarts;
      await scene.stop();
    },
  };
}

function actionsOf(scene: Scene): Omit<PageActions, "restart"> {
  const { issue, people, repository, world } = scene;
  const person = (login: string) => {
    if (people.some((one) => one.login === login)) return login;
    throw new Error("Unknown user");
  };
  return {
    comment: ({ author, body }) => void world.comment(issue, { author: person(author), body }),
    edit: ({ comment, body }) => world.editComment(commentOf(issue, comment), body),
    remove: ({ comment }) => world.deleteComment(commentOf(issue, comment)),
    label: ({ author, label }) => world.addLabel(issue, label, person(author)),
    merge: ({ author }) => scene.merge(person(author)),
    next({ author }) {
      const { act } = suggestNext(scene);
      if (act === undefined) throw new Error("Wait for the current command to finish");
      const body = act();
      if (body !== undefined) world.comment(issue, { author: person(author), body });
    },
    review: (review) => {
      world.review(runOf(repository, review.run), review.environment, person(review.person), review.state);
    },
  };
}

/** Users can only change their own comments. */
function commentOf({ comments }: Issue, id: number) {
  const comment = comments.find((one) => one.id === id);
  if (comment === undefined || comment.user.type === "Bot")
    throw new Error("The comment doesn't exist or belongs to a bot");
  return comment;
}

function runOf({ runs }: Repository, id: number) {
  const run = runs.get(id);
  if (run === undefined) throw new Error("Workflow run not found");
  return run;
}

function readLog(id: number, { repository, runner }: Scene): string | undefined {
  const run = repository.runs.get(id);
  if (run === undefined) return undefined;
  const jobs = runner.finished.filter(({ runId }) => runId === id);
  const logs = jobs.map(({ job, state, step }) => `── ${job}: ${state}\n\n${step?.log ?? ""}${step?.post?.log ?? ""}`);
  return `${run.title}\n\n${logs.length === 0 ? "No job has finished yet.\n" : logs.join("\n")}`;
}
