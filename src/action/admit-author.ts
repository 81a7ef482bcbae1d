/** The admit phase decides, on a hosted runner without secrets, whether a comment or diff gets a self-hosted job. */

import { readDefaultBranch } from "../adapters/github/commits.ts";
import { hasRole } from "../adapters/github/people.ts";
import { exactText, queryFile } from "../adapters/github/query-repository.ts";
import type { Identity } from "../chatops/permission.ts";
import { type Fields, fieldsOf } from "../shared/untrusted-json.ts";
import type { Task } from "./choose-task.ts";
import type { Job } from "./job/open-job.ts";
import { writeOutputs } from "./job/outputs.ts";
import type { JobRepository } from "./job/repository.ts";
import { authorHasBranchAccess, mayBeStranger, screenAuthor } from "./strangers.ts";

/** Sets the output `author` if the requester may have access. The plan phase still authorizes each command. */
export async function admitAuthor(task: Task, payload: Fields, job: Job): Promise<void> {
  if (await isAdmitted(task, payload, job)) writeOutputs({ author: "admitted" });
  else job.publisher.log.info("No reply: nothing shows that the requester has access");
}

async function isAdmitted(task: Task, payload: Fields, job: Job): Promise<boolean> {
  if (task.kind !== "command" && task.kind !== "branch") return false;
  if (!mayBeStranger(payload)) return true;

  return screenAuthor(payload, job, () => {
    if (task.kind === "branch") return authorHasBranchAccess(payload, task.branch, job.repository);
    return mayRunCommands(task.event.author, payload, job.repository);
  });
}

async function mayRunCommands(author: Identity, payload: Fields, repository: JobRepository): Promise<boolean> {
  // The comment showed no role. That is only conclusive in a personal repository, which has no private members.
  const isPersonalRepository = fieldsOf(fieldsOf(payload["repository"])["owner"])["type"] === "User";
  if (!isPersonalRepository && (await hasRole(repository.github, author, repository))) return true;
  return isListedInPermissions(author, repository);
}

/** Checks whether a permission rule lists the person. For most strangers, one GraphQL call rules that out. */
async function isListedInPermissions(author: Identity, { github, settingsPath, settingsAt, signal }: JobRepository) {
  const login = author.login.toLowerCase();
  const file = await queryFile(github, `HEAD:${settingsPath}`, { signal });
  // A missing file lists nobody. A failed query, or a file that GitHub returns no text for, rules nobody out.
  const text = file === null ? "" : exactText(file);
  if (text !== undefined && !text.toLowerCase().includes(login)) return false;

  const { clusters } = await settingsAt((await readDefaultBranch(github, { signal })).sha);
  const listedUsers = clusters.flatMap(({ permissions }) => permissions).flatMap(({ users = [] }) => users);
  return listedUsers.some((user) => user.toLowerCase() === login);
}
