/** Builds the page's model from the simulated GitHub and cluster. */

import type { Gate, Job, WorkflowRun } from "../../simulators/github/runs/run-state.ts";
import type { CheckRun, Comment, Reaction } from "../../simulators/github/state.ts";
import type { Machine } from "../../simulators/talos/state/machine.ts";
import { stageNames } from "../../src/chatops/command.ts";
import { issueLabel } from "../../src/shared/own-issue.ts";
import type { PageCheck, PageComment, PageModel, PageNode, PageRun, PageStep } from "../page/page-model.ts";
import { accidents, badFlag } from "./accidents.ts";
import type { Scene } from "./scene.ts";
import { suggestNext } from "./suggest-next.ts";
import { workers } from "./workers.ts";

export function describeScene(scene: Scene, labels: readonly string[]): PageModel {
  const { cluster, isEmpty, issue, jobs, people, repository, server } = scene;
  const { body, comments, number, pull, title, user } = issue;
  const name = `${repository.owner.login}/${repository.name}`;
  return {
    repository: name,
    url: `${server.url}/${name}`,
    pull: {
      number,
      title,
      body,
      author: user.login,
      branch: pull?.headRef ?? "",
      isMerged: pull?.merge !== undefined,
      headSha: pull?.headSha ?? "",
      labels: [...issue.labels],
      comments: comments.map(describeComment),
    },
    dashboard: describeDashboard(scene),
    people: people.map(({ id, login }) => ({ login, role: repository.roles.get(id) ?? "none" })),
    labels,
    checks: [...repository.checkRuns.values()].filter(isShown).map(describeCheck).reverse(),
    runs: [...repository.runs.values()].map(describeRun).reverse(),
    nodes: cluster.nodes.map(({ name, machine }) => describeNode(machine, jobs.stepsOf(name))),
    stages: isEmpty ? stageNames.map(jobs.stage) : [],
    guide: suggestNext(scene),
    phone: describePhone(scene),
    accidents: [badFlag, ...Object.entries(accidents).map(([name, { title }]) => ({ name, title }))],
  };
}

function describeDashboard({ repository }: Scene): PageModel["dashboard"] {
  const issue = [...repository.issues.values()].find(({ labels }) => labels.has(issueLabel));
  if (issue === undefined) return undefined;

  const { number, title, body, comments } = issue;
  return { number, title, body, comments: comments.map(describeComment) };
}

function describePhone({ ntfy }: Scene): PageModel["phone"] {
  const message = ntfy.requests.at(-1);
  return message && { title: message.query.get("title") ?? "", text: message.text };
}

/** Jobs are shown with their runs. */
function isShown({ job }: CheckRun): boolean {
  return job === undefined;
}

function describeComment({ body, createdAt, editedAt, id, reactions, user }: Comment): PageComment {
  return {
    id,
    author: user.login.replace("[bot]", ""),
    isBot: user.type === "Bot",
    isEdited: editedAt !== undefined,
    // The simulated image factory stands for the real one.
    body: body.replace(/127\.0\.0\.1:\d+(?=\/metal-installer)/g, "factory.talos.dev"),
    at: createdAt.slice(11, 19),
    reactions: countReactions(reactions),
  };
}

const emojis: Readonly<Record<string, string>> = { eyes: "👀", rocket: "🚀", "+1": "👍", "-1": "👎", confused: "😕" };

function countReactions(reactions: readonly Reaction[]): PageComment["reactions"] {
  const contents = [...new Set(reactions.map(({ content }) => content))];
  return contents.map((content) => ({
    emoji: emojis[content] ?? content,
    by: reactions.filter((reaction) => reaction.content === content).map(({ user }) => user.login),
  }));
}

function describeCheck({ conclusion, id, name, output, status }: CheckRun): PageCheck {
  return { id, name, status, conclusion, title: output.title ?? "", summary: output.summary ?? "" };
}

function describeRun({ attempt, conclusion, gates, id, jobs, status, title }: WorkflowRun): PageRun {
  const current = jobs.filter((job) => job.attempt === attempt);
  return { id, title, status, conclusion, jobs: current.map((job) => describeJob(job, gates)) };
}

function describeJob(job: Job, gates: readonly Gate[]): PageRun["jobs"][number] {
  const { conclusion, id, name, status } = job;
  const gate = gates.find(({ jobs, state }) => state === "waiting" && jobs.includes(job));
  return { id, name, status, conclusion, ...(gate && { waitsFor: describeGate(gate) }) };
}

function describeGate({ environment: { name, reviewers } }: Gate) {
  return {
    environment: name,
    reviewers: reviewers.flatMap((reviewer) => ("login" in reviewer ? [reviewer.login] : [])),
  };
}

function describeNode(machine: Machine, steps: readonly PageStep[]): PageNode {
  const { booted, name, role, unschedulable } = machine;
  return {
    name,
    role: role === "controlplane" ? "control plane" : role,
    zone: workers.find((worker) => worker.name === name)?.zone,
    version: booted.version,
    steps,
    state: describeState(machine),
    isCordoned: unschedulable,
  };
}

function describeState({ broken, power, stage }: Machine): string {
  if (power !== "on") return "down";
  return broken.has("kube-apiserver") ? "API server crashing" : stage;
}
