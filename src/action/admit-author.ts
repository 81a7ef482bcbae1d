/** The admit phase runs on a hosted runner without secrets. It decides whether a comment or a live diff gets a self-hosted job. */
import { readDefaultBranch } from "../adapters/github/commits.ts";
import { readRole } from "../adapters/github/people.ts";
import type { Identity } from "../chatops/permission.ts";
import type { Task } from "./choose-task.ts";
import type { Job } from "./job/open-job.ts";
import { writeOutputs } from "./job/outputs.ts";
import type { JobRepository } from "./job/repository.ts";

/** Sets the output `author`. It grants nothing: the plan phase checks the permission for each command. */
export async function admitAuthor(task: Task, { repository, publisher }: Job): Promise<void> {
  if (await isAdmitted(task, repository)) writeOutputs({ author: "admitted" });
  else publisher.log.info("No reply: the requester has no access");
}

async function isAdmitted(task: Task, repository: JobRepository): Promise<boolean> {
  if (task.kind === "command") return isKnown(task.event.author, repository);
  if (task.kind !== "branch") return false;

  // In a public repository, anyone can open a pull request from one of its branches.
  // An App has no role, but it can push or open a pull request only where it is installed.
  return task.startedByBot || isKnown(task.actor, repository);
}

async function isKnown(author: Identity, { github, settingsAt, signal }: JobRepository): Promise<boolean> {
  const role = await readRole(github, author, { signal });
  if (role !== "none" && role !== "read") return true;

  // Everyone can read a public repository.
  const branch = await readDefaultBranch(github, { signal });
  if (role === "read" && !branch.isPublic) return true;

  const { clusters } = await settingsAt(branch.sha);
  const named = clusters.flatMap(({ permissions }) => permissions).flatMap(({ users = [] }) => users);
  return named.some((login) => login.toLowerCase() === author.login.toLowerCase());
}
