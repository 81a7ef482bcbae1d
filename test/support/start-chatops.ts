/** Runs the shipped workflow on the simulated GitHub, against simulated nodes. */

import { readFileSync } from "node:fs";
import { generateIdentity, identityToRecipient } from "age-encryption";
import { keepMainJobs } from "../../playground/example-workflow.ts";
import { recordNodes } from "../../playground/record-nodes.ts";
import { commentEvent, dispatchEvent, type EventPayload } from "../../simulators/github/event-payloads.ts";
import type { Comment, Issue, Role, User, WorkflowRun } from "../../simulators/github/state.ts";
import { type JobResult, type RunnerOptions, runWorkflow } from "../../simulators/runner/run-workflow.ts";
import {
  type ActionScene,
  type ActionSceneOptions,
  addLabel,
  defaultInputs,
  main,
  openPull,
  post,
  settings,
  startActionScene,
  storeEnvironment,
} from "./action-scene.ts";

const base = "talos/machineconfig.yaml.j2";
const example = readFileSync("examples/workflows/chatops.yaml", "utf8");

export interface Chatops extends ActionScene {
  readonly issue: Issue;
  say(body: string, options?: { readonly author?: string; readonly role?: Role }): Comment;
  /** Runs the workflow for a comment. Default approver: bob. */
  answer(comment: Comment, options?: AnswerOptions): Promise<Answer>;
  dispatch(inputs: Readonly<Record<string, string>>, options?: AnswerOptions): Promise<Answer>;
}

export interface AnswerOptions extends Partial<RunnerOptions> {
  /** Pass undefined to leave the run unapproved. */
  readonly approver?: string;
  /** Called before the approval. */
  readonly meanwhile?: () => void | Promise<void>;
  readonly event?: EventPayload;
  /** Text of the workflow (default: examples/workflows/chatops.yaml). */
  readonly workflow?: string;
  /** Also runs the jobs that only admit and report. */
  readonly allJobs?: boolean;
  /** Additional repository secrets. */
  readonly secrets?: Readonly<Record<string, string>>;
}

export interface Answer {
  readonly jobs: readonly JobResult[];
  readonly run: WorkflowRun;
  /** The action's new and edited comments on the pull request, oldest first. */
  readonly comments: readonly string[];
  /** The new comments that call a person. They aren't among `comments`. */
  readonly notices: readonly string[];
}

export interface ChatopsOptions extends ActionSceneOptions {
  readonly settings?: (text: string) => string;
  /** Edits the shared template on the default branch. */
  readonly template?: (text: string) => string;
  /** The pull request's change. */
  readonly change?: (text: string) => string;
  /** The file that `change` edits (default: the patch of one node). */
  readonly changedPath?: string;
  readonly reviewers?: readonly string[];
}

export async function startChatops(options: ChatopsOptions = {}): Promise<Chatops> {
  const { drift, speed = 40, change, reviewers = ["bob"], violations = [] } = options;
  const scene = await startActionScene({ speed, violations, ...(drift && { drift }) });
  const { world, repository } = scene;
  const recipient = await identityToRecipient(await generateIdentity());
  const text =
    repository.objects.files(repository.branches.get("main") ?? "")[settings]?.content.toString("utf8") ?? "";
  const edited = (options.settings ?? ((same: string) => same))(
    `${text}    snapshots: { recipients: [${recipient}] }\n`,
  );
  const template =
    repository.objects.files(repository.branches.get("main") ?? "")[base]?.content.toString("utf8") ?? "";
  const changed: Record<string, string> = options.template === undefined ? {} : { [base]: options.template(template) };
  world.push(repository, "main", { [settings]: edited, [path]: example, ...changed });
  if (edited.includes("onMerge: sync")) await recordNodes(scene, { environment: storeEnvironment });
  world.addEnvironment(repository, "talos-main", {
    reviewers: reviewers.map((login) => world.addUser(login)),
    branches: "protected",
  });
  const issue = openPull(scene, change ? { change, path: options.changedPath } : { change: addLabel });
  // A comment must be newer than the commit that it refers to.
  const earlier = new Date(Date.now() - 60_000).toISOString();
  repository.activity.splice(
    0,
    Number.POSITIVE_INFINITY,
    ...repository.activity.map((entry) => ({ ...entry, timestamp: earlier })),
  );
  const answer = async (event: EventPayload, actor: User, given: AnswerOptions): Promise<Answer> => {
    const before = new Map(issue.comments.map(({ id, body }) => [id, body]));
    const review: RunnerOptions["review"] = async (waiting, name) => {
      await given.meanwhile?.();
      const environment = repository.environments.get(name);
      const approver = "approver" in given ? given.approver : "bob";
      if (approver === undefined || environment === undefined) return;
      world.review(waiting, environment, approver, "approved");
    };
    const text = given.workflow ?? example;
    const jobs = await runWorkflow(
      {
        text: given.allJobs ? text : keepMainJobs(text),
        path,
        secrets: {
          TALOSCONFIG: scene.cluster.talosconfig,
          AKEYLESS_ACCESS_ID: storeEnvironment.AKEYLESS_ACCESS_ID,
          AKEYLESS_ACCESS_KEY: storeEnvironment.AKEYLESS_ACCESS_KEY,
          ...given.secrets,
        },
      },
      event,
      {
        ...{ world, repository, actor, apiUrl: scene.server.url },
        // A test that cancels its run is about the process itself.
        action: { main, post, defaults: defaultInputs(), newProcesses: given.signal !== undefined },
        review,
        ...given,
      },
    );
    const run = given.run ?? [...repository.runs.values()].at(-1);
    if (run === undefined) throw new Error("no run was started");
    const posted = issue.comments
      .filter(({ id, body, user }) => user.type === "Bot" && before.get(id) !== body)
      .map(({ body }) => body);
    return { jobs, run, comments: posted.filter((body) => !isNotice(body)), notices: posted.filter(isNotice) };
  };
  return {
    ...scene,
    issue,
    say(body, { author = "alice", role } = {}) {
      if (role !== undefined) world.setRole(repository, author, role);
      return world.comment(issue, { author, body });
    },
    answer: (comment, given = {}) =>
      answer(
        given.event ?? commentEvent({ ...scene.origin, sender: comment.user }, { issue, comment }),
        comment.user,
        given,
      ),
    dispatch: (inputs, given = {}) => {
      const sender = world.addUser("alice");
      const event = given.event ?? dispatchEvent({ ...scene.origin, sender }, inputs);
      return answer(event, sender, given);
    },
  };
}

/** Path of the workflow. */
export const path = ".github/workflows/chatops.yaml";

/** Tells a comment that calls a person from those that show a plan or a progress. */
export function isNotice(body: string): boolean {
  return body.startsWith("<!-- talos-chatops notice%20");
}
