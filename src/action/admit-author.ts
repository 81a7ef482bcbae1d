/** The admit phase decides, on a hosted runner without secrets, whether a comment or diff gets a self-hosted job. */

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

  // In a personal repository, a comment event shows any role, so `mayBeStranger` has ruled that out. The role is
  // hidden for a private organization member, and in the event of a branch, from which anyone can open a pull request.
  const ownerType = fieldsOf(fieldsOf(payload["repository"])["owner"])["type"];
  const mayHaveRole = task.kind === "branch" || ownerType !== "User";
  const author = task.kind === "command" ? task.event.author : task.actor;
  return (mayHaveRole && (await hasRole(author, repository))) || isListedInPermissions(author, repository);
}

/** Checks whether the user's role is higher than `read`, which everyone has in a public repository. */
async function hasRole(author: Identity, { github, signal }: JobRepository): Promise<boolean> {
  const role = await readRole(github, author, { signal });
  return role !== "none" && role !== "read";
}

/** Checks whether a permission rule lists the person. For most strangers, one GraphQL call rules that out. */
async function isListedInPermissions(author: Identity, { github, settingsPath, settingsAt, signal }: JobRepository) {
  const login = author.login.toLowerCase();
  const file = await queryFile(github, `HEAD:${settingsPath}`, { signal });
  const hasQuerySucceeded = file !== undefined;
  if (hasQuerySucceeded && !file?.text?.toLowerCase().includes(login)) return false;

  const { clusters } = await settingsAt((await readDefaultBranch(github, { signal })).sha);
  const listedUsers = clusters.flatMap(({ permissions }) => permissions).flatMap(({ users = [] }) => users);
  return listedUsers.some((user) => user.toLowerCase() === login);
}
