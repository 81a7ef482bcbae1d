/** Environment protection: a job starts after approval and the wait timer, and fails if it is rejected. */

import { openEnvironment } from "../environment.ts";
import type { Environment, Repository, User } from "../state.ts";
import { announceReview } from "./announce-gate.ts";
import { addDeployment, annotateJob, completeJob, holdJob, queueJob } from "./job-lifecycle.ts";
import { notifyChange } from "./repository-changes.ts";
import type { RunSite } from "./run-site.ts";
import type { Gate, Job, Review, WorkflowRun } from "./run-state.ts";

/** The job starts, waits, or fails because its branch can't deploy. */
export function enterEnvironment(site: RunSite, job: Job, filesDeployment = true): void {
  const environment = environmentOf(site, job);
  if (environment && filesDeployment) addDeployment(site, job);
  if (environment && !mayDeploy(site.repository, environment, site.run.ref)) refuseBranch(site, job);
  else if (environment && isGuarded(environment)) waitAt(site, openGate(site, environment), job);
  else queueJob(site, job);
}

function waitAt(site: RunSite, gate: Gate, job: Job): void {
  const { reviewers } = gate.environment;
  gate.jobs.push(job);
  holdJob(site, job);
  if (reviewers.length > 0) announceReview(site, { gate, job, action: "requested" });
}

function environmentOf(site: RunSite, { environment }: Job): Environment | undefined {
  if (environment === "") return undefined;
  return site.repository.environments.get(environment) ?? addOpenEnvironment(site, environment);
}

function addOpenEnvironment({ state, repository }: RunSite, name: string): Environment {
  const environment = openEnvironment(state.nextId(), name);
  repository.environments.set(name, environment);
  return environment;
}

function mayDeploy({ defaultBranch }: Repository, { branches, allowedBranches }: Environment, ref: string): boolean {
  if (branches === "all") return true;
  const branch = ref.replace(/^refs\/heads\//, "");
  return branches === "protected" ? branch === defaultBranch : allowedBranches.includes(branch);
}

function refuseBranch(site: RunSite, job: Job): void {
  const branch = site.run.ref.replace(/^refs\/heads\//, "");
  const message = `Branch "${branch}" is not allowed to deploy to ${job.environment} due to environment protection rules.`;
  annotateJob(site, job, [
    {
      path: ".github",
      start_line: 1,
      end_line: 1,
      start_column: null,
      end_column: null,
      annotation_level: "failure",
      title: "",
      message,
      raw_details: "",
    },
  ]);
  completeJob(site, job, "failure");
}

function isGuarded({ reviewers, waitMinutes }: Environment): boolean {
  return reviewers.length > 0 || waitMinutes > 0;
}

/** Jobs that wait for the same environment share one review. */
function openGate(site: RunSite, environment: Environment): Gate {
  const { state, run } = site;
  const open = gateOf(run, environment.name);
  if (open) return open;
  const gate: Gate = {
    environment,
    attempt: run.attempt,
    since: state.now().toISOString(),
    jobs: [],
    state: "waiting",
    isReviewed: false,
    isWaitOver: environment.waitMinutes === 0,
  };
  run.gates.push(gate);
  if (environment.waitMinutes > 0) setTimeout(() => endWait(site, gate), environment.waitMinutes * 60_000).unref();
  return gate;
}

export function gateOf(run: WorkflowRun, environment: string): Gate | undefined {
  return waitingGates(run).find((gate) => gate.environment.name === environment);
}

export function waitingGates(run: WorkflowRun): readonly Gate[] {
  return run.gates.filter(({ attempt, state }) => attempt === run.attempt && state === "waiting");
}

export function isReviewer({ reviewers }: Environment, user: User): boolean {
  return reviewers.some((reviewer) =>
    "members" in reviewer ? reviewer.members.has(user.id) : reviewer.id === user.id,
  );
}

export function mayReview(run: WorkflowRun, environment: Environment, user: User): boolean {
  const isStarter = run.triggeringActor.id === user.id;
  return isReviewer(environment, user) && !(environment.preventsSelfReview && isStarter);
}

/** Reviews all jobs that wait for the environment. @throws Error if no job waits or the user can't review */
export function reviewGate(site: RunSite, review: Review): void {
  const { run } = site;
  const gate = gateOf(run, review.environment);
  if (gate === undefined) throw new Error("There are no pending deployment requests to approve or reject");
  if (!mayReview(run, gate.environment, review.user)) throw new Error(`${review.user.login} isn't a reviewer`);
  takeReview(site, gate, review);
}

/** An admin skips the review, so GitHub lists none. @throws Error if the user isn't an admin, bypassing is disabled, or no job waits */
export function bypassGate(site: RunSite, review: Pick<Review, "environment" | "user">): void {
  const gate = gateOf(site.run, review.environment);
  if (gate === undefined) throw new Error("There are no pending deployment requests to bypass");
  const isAdmin = site.repository.roles.get(review.user.id) === "admin";
  if (!isAdmin || !gate.environment.adminsMayBypass) throw new Error(`${review.user.login} may not bypass the rules`);
  gate.isWaitOver = true;
  gate.isReviewed = true;
  settle(site, gate);
}

function takeReview(site: RunSite, gate: Gate, review: Review): void {
  site.run.reviews.push(review);
  gate.isReviewed = review.state === "approved";
  if (review.state === "rejected") gate.state = "rejected";
  const [job] = gate.jobs;
  if (job) announceReview(site, { gate, job, action: review.state, review });
  settle(site, gate);
}

function endWait(site: RunSite, gate: Gate): void {
  gate.isWaitOver = true;
  settle(site, gate);
}

function settle(site: RunSite, gate: Gate): void {
  const { environment, isReviewed, isWaitOver } = gate;
  const isAgreed = (isReviewed || environment.reviewers.length === 0) && isWaitOver;
  if (gate.state === "waiting" && isAgreed) gate.state = "approved";
  for (const job of gate.jobs.filter(({ status }) => status === "waiting")) {
    if (gate.state === "approved") queueJob(site, job);
    if (gate.state === "rejected") completeJob(site, job, "failure");
  }
  notifyChange(site.repository);
}
