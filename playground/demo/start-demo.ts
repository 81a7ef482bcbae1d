/** Connects the page to a playground: shows the pull request and executes the user's actions. */

import type { Issue, Repository } from "../../simulators/github/state.ts";
import { parseCommand } from "../../src/chatops/parse-command.ts";
import { formatLabel } from "../../src/chatops/parse-label.ts";
import type { Playground } from "../start-playground.ts";
import { describeScene } from "./describe-scene.ts";
import { type Page, type PageActions, startPage } from "./start-page.ts";

/** Commands that you can try as labels. */
const labels = ["diff", "status", "apply talos-m02", "upgrade talos-m03"].flatMap((line) => {
  const parsed = parseCommand(line);
  const label = parsed.kind === "command" ? formatLabel(parsed.command) : undefined;
  return label === undefined ? [] : [label];
});

/** @param port 0 picks a free port */
export function openPage(playground: Playground, port: number): Promise<Page> {
  const { cluster, issue, people, repository, server } = playground;
  return startPage(
    {
      describe: () => describeScene({ cluster, issue, labels, people, repository, serverUrl: server.url }),
      readLog: (run) => readLog(run, playground),
      actions: actionsOf(playground),
    },
    port,
  );
}

function actionsOf({ issue, people, repository, world }: Playground): PageActions {
  const person = (login: string) => {
    if (people.some((one) => one.login === login)) return login;
    throw new Error("Unknown user");
  };
  return {
    comment: ({ author, body }) => void world.comment(issue, { author: person(author), body }),
    edit: ({ comment, body }) => world.editComment(commentOf(issue, comment), body),
    remove: ({ comment }) => world.deleteComment(commentOf(issue, comment)),
    label: ({ author, label }) => world.addLabel(issue, label, person(author)),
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
  if (run === undefined) throw new Error("There is no such run");
  return run;
}

function readLog(id: number, { repository, runner }: Playground): string | undefined {
  const run = repository.runs.get(id);
  if (run === undefined) return undefined;
  const jobs = runner.finished.filter(({ runId }) => runId === id);
  const logs = jobs.map(({ job, state, step }) => `── ${job}: ${state}\n\n${step?.log ?? ""}${step?.post?.log ?? ""}`);
  return `${run.title}\n\n${logs.length === 0 ? "No job has finished yet.\n" : logs.join("\n")}`;
}
