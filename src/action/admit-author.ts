/** The admit phase runs on a hosted runner without secrets. It decides whether a comment or a live diff gets a self-hosted job. */

import { readDefaultBranch } from "../adapters/github/commits.ts";
import { readRole } from "../adapters/github/people.ts";
import { queryFile } from "../adapters/github/query-repository.ts";
import type { Identity } from "../chatops/permission.ts";
import { type Fields, fieldsOf } from "../shared/untrusted-json.ts";
import type { Task } from "./choose-task.ts";
import type { Job } from "./job/open-job.ts";
import { writeOutputs } from "./job/outputs.ts";
import type { JobRepository } from "./job/repository.ts";
import { mayBeStranger, requireCallsToSpare } from "./strangers.ts";

/** Sets the output `author` if the requester may have access. The plan phase still authorizes each command. */
export async function admitAuthor(task: Task, payload: Fields, { repository, publisher }: Job): Promise<void> {
  if (await isAdmitted(task, payload, repository)) writeOutputs({ author: "admitted" });
  else publisher.log.info("No reply: the requester has no access");
}

async function isAdmitted(task: Task, payload: Fields, repository: JobRepository): Promise<boolean> {
  if (task.kind !== "command" && task.kind !== "branch") return false;
  if (!mayBeStranger(payload)) return true;
  await requireCallsToSpare(repository);

  // A comment event identifies its author as a collaborator, unless the author is a private organization member. Anyone
  // can open a pull request from one of our branches, and that event doesn't say who has access.
  const mayHaveRole = task.kind === "branch" || fieldsOf(fieldsOf(payload["repository"])["owner"])["type"] !== "User";
  const author = task.kind === "command" ? task.event.author : task.actor;
  return (mayHaveRole && (await hasRole(author, repository))) || isNamed(author, repository);
}

/** Checks whether the user's role is higher than `read`, which everyone has in a public repository. */
async function hasRole(author: Identity, { github, signal }: JobRepository): Promise<boolean> {
  const role = await readRole(github, author, { signal });
  return role !== "none" && role !== "read";
}

/** Checks whether a permission rule lists the person. For most strangers, one GraphQL call rules that out. */
async function isNamed(author: Identity, { github, settingsPath, settingsAt, signal }: JobRepository) {
  const login = author.login.toLowerCase();
  const file = await queryFile(github, `HEAD:${settingsPath}`, { signal });
  if (file !== undefined && !file?.text?.toLowerCase().includes(login)) return false;

  const { clusters } = await settingsAt((await readDefaultBranch(github, { signal })).sha);
  const named = clusters.flatMap(({ permissions }) => permissions).flatMap(({ users = [] }) => users);
  return named.some((user) => user.toLowerCase() === login);
}
