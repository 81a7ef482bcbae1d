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
import { hasPushed, mayBeStranger, requireCallsToSpare } from "./strangers.ts";

/** Sets the output `author` if the requester may have access. The plan phase still authorizes each command. */
export async function admitAuthor(task: Task, payload: Fields, { repository, publisher }: Job): Promise<void> {
  if (await isAdmitted(task, payload, repository)) writeOutputs({ author: "admitted" });
  else publisher.log.info("No reply: the requester has no access");
}

async function isAdmitted(task: Task, payload: Fields, repository: JobRepository): Promise<boolean> {
  if (task.kind !== "command" && task.kind !== "branch") return false;
  if (!mayBeStranger(payload)) return true;
  if (task.kind === "branch" && (await hasPushed(payload, task.branch, repository))) return true;
  await requireCallsToSpare(repository);

  const author = task.kind === "command" ? task.event.author : task.actor;
  const isPersonalRepository = fieldsOf(fieldsOf(payload["repository"])["owner"])["type"] === "User";
  // The payload showed no role. That is only conclusive for a comment in a personal repository: a branch's event never
  // shows a role, and a comment hides the role of a private organization member.
  const mayHaveHiddenRole = task.kind === "branch" || !isPersonalRepository;
  if (mayHaveHiddenRole && (await hasRole(author, repository))) return true;
  return isListedInPermissions(author, repository);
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
  const hasQuerySucceeded = file !== undefined; // A missing file is null.
  if (hasQuerySucceeded && !file?.text?.toLowerCase().includes(login)) return false;

  const { clusters } = await settingsAt((await readDefaultBranch(github, { signal })).sha);
  const listedUsers = clusters.flatMap(({ permissions }) => permissions).flatMap(({ users = [] }) => users);
  return listedUsers.some((user) => user.toLowerCase() === login);
}
