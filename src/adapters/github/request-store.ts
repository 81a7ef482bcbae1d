/** Stores requests and approvals as check runs of the bot's App, so that every process sees the same ones. */

import {
  type ApprovalRecord,
  approvalKey,
  formatApproval,
  parseApproval,
  type StoredApproval,
} from "../../chatops/approval-record.ts";
import {
  type BotRequest,
  formatRecord,
  parseRecord,
  type RequestRecord,
  requestKey,
  requestName,
} from "../../chatops/request-record.ts";
import { awaitVisible } from "./await-visible.ts";
import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { awaitApi, ignoreStatus } from "./github-error.ts";

export interface ShownRequest {
  readonly status: BotRequest["status"];
  /** With status `completed`. */
  readonly conclusion?: "success" | "failure" | "neutral" | "cancelled" | "skipped" | "action_required" | "timed_out";
  /** At most 100 characters. */
  readonly title: string;
  /** Markdown, at most 65,535 characters. */
  readonly summary: string;
}

interface AppCommit {
  readonly sha: string;
  readonly appId: number;
  /** Check runs as they were just read or written. The list waits until it is as new, so that it has all older writes. */
  readonly known?: readonly KnownCheck[];
}

type KnownCheck = Pick<BotRequest, "id"> & Partial<Pick<BotRequest, "runId" | "status">>;

type Check = Awaited<ReturnType<typeof readChecks>>[number];

/**
 * Records a request as a queued check run.
 * Never retries: the caller has to know which check run it created, because it starts that one's run.
 */
export async function createRequest(
  github: GitHub,
  record: RequestRecord,
  options: GitHubCallOptions,
): Promise<BotRequest> {
  const { rest, repoWithoutRetry } = await openApi(github, options);
  const call = rest.checks.create({
    ...repoWithoutRetry,
    name: requestName(record),
    head_sha: record.headSha,
    external_id: requestKey(record.origin),
    status: "queued",
    output: { title: "Received", summary: "Starting the workflow run.", text: formatRecord(record) },
  });

  const { data } = await awaitApi(call, "record the request", "checks: write");
  return toRequest(data) ?? unexpectedResponse();
}

/**
 * Reads the request in a check run. It doesn't check which App created it.
 *
 * @returns undefined if the check run doesn't exist or isn't a request
 */
export async function readRequest(
  github: GitHub,
  id: number,
  options: GitHubCallOptions,
): Promise<BotRequest | undefined> {
  const { rest, repo, onceFound } = await openApi(github, options);
  const call = onceFound(() => rest.checks.get({ ...repo, check_run_id: id })).catch(ignoreStatus(404));
  const response = await awaitApi(call, "read the request", "checks: read");
  return response && toRequest(response.data);
}

/** Lists the App's requests on a commit, oldest first, including duplicates. */
export async function listRequests(
  github: GitHub,
  commit: AppCommit,
  options: GitHubCallOptions,
): Promise<BotRequest[]> {
  return (await listChecks(github, commit, options)).flatMap((check) => toRequest(check) ?? []);
}

/** Sets the only workflow run that may act on the request. */
export async function bindRun(
  github: GitHub,
  { id, status }: Pick<BotRequest, "id" | "status">,
  runUrl: string,
  options: GitHubCallOptions,
): Promise<BotRequest> {
  const { rest, repo, onceFound } = await openApi(github, options);
  const start = status === "queued" && { status: "in_progress" as const };
  const call = onceFound(() => rest.checks.update({ ...repo, check_run_id: id, details_url: runUrl, ...start }));

  const { data } = await awaitApi(call, "bind the run to the request", "checks: write");
  return toRequest(data) ?? unexpectedResponse();
}

/** Updates the title and summary of a request's check run, and completes it if the status says so. */
export async function showRequest(
  github: GitHub,
  request: Pick<BotRequest, "id" | "record" | "status">,
  { status, conclusion = "neutral", title, summary }: ShownRequest,
  options: GitHubCallOptions,
): Promise<BotRequest> {
  const { rest, repo, onceFound } = await openApi(github, options);
  // Sending any other status could reopen a request that another process has just completed.
  const isCompleting = status === "completed" && request.status !== "completed";
  const end = isCompleting ? { status, conclusion } : {};
  // GitHub replaces the whole output, so the record is sent again.
  const output = { title, summary, text: formatRecord(request.record) };

  const call = onceFound(() => rest.checks.update({ ...repo, check_run_id: request.id, ...end, output }));
  const { data } = await awaitApi(call, "update the request", "checks: write");
  return toRequest(data) ?? unexpectedResponse();
}

/** Records an approval or rejection as a completed check run. */
export async function createApproval(
  github: GitHub,
  { sha, record }: { readonly sha: string; readonly record: ApprovalRecord },
  options: GitHubCallOptions,
): Promise<StoredApproval> {
  const { rest, repo } = await openApi(github, options);
  const { decision, person, request } = record;
  const title = `${decision === "approved" ? "Approved" : "Rejected"} by ${person.login}`;

  const call = rest.checks.create({
    ...repo,
    name: `talos ${decision} ${request}`,
    head_sha: sha,
    external_id: approvalKey(record),
    status: "completed",
    // Neither conclusion blocks a merge.
    conclusion: decision === "approved" ? "success" : "neutral",
    output: { title, summary: `${person.login} ${decision} request ${request}.`, text: formatApproval(record) },
  });

  const { data } = await awaitApi(call, "record the decision", "checks: write");
  return toApproval(data) ?? unexpectedResponse();
}

/** Lists the decisions that the App recorded on a commit, oldest first. Only the first one on a request counts. */
export async function listApprovals(
  github: GitHub,
  query: AppCommit & { readonly request?: number },
  options: GitHubCallOptions,
): Promise<readonly StoredApproval[]> {
  return (await listChecks(github, query, options))
    .flatMap((check) => toApproval(check) ?? [])
    .filter(({ record }) => query.request === undefined || record.request === query.request);
}

function listChecks(github: GitHub, commit: AppCommit, options: GitHubCallOptions) {
  const { known = [] } = commit;
  const isCurrent = (checks: readonly Check[]) => known.every((one) => checks.some((check) => isAsNew(check, one)));
  return awaitVisible(github, () => readChecks(github, commit, options), isCurrent, options);
}

/** A request gets ever newer runs, and never reopens. */
function isAsNew(check: Check, { id, runId = 0, status }: KnownCheck): boolean {
  if (check.id !== id) return false;
  return check.status === "completed" || (status !== "completed" && (runIdOf(check.details_url) ?? 0) >= runId);
}

async function readChecks(github: GitHub, { sha, appId }: AppCommit, options: GitHubCallOptions) {
  const { rest, repo, paginate } = await openApi(github, options);
  // The default filter hides the older of two check runs with the same name.
  const call = paginate(rest.checks.listForRef, { ...repo, ref: sha, app_id: appId, filter: "all", per_page: 100 });
  const checks = await awaitApi(call, "read the requests and approvals", "checks: read");
  return checks.filter(({ app }) => app?.id === appId).toSorted((a, b) => a.id - b.id);
}

function toRequest(check: Check): BotRequest | undefined {
  const record = parseRecord(check.output.text);
  if (record === undefined || check.app === null) return undefined;

  const key = requestKey(record.origin);
  // Ignore a record that was copied from another check run.
  if (check.external_id !== key || check.head_sha !== record.headSha) return undefined;

  return {
    id: check.id,
    url: check.html_url ?? "",
    appId: check.app.id,
    appLogin: check.app.slug && `${check.app.slug}[bot]`,
    sha: check.head_sha,
    key,
    record,
    runId: runIdOf(check.details_url),
    status: statusOf(check.status),
    conclusion: check.conclusion ?? undefined,
    shown: { title: check.output.title ?? "", summary: check.output.summary ?? "" },
  };
}

/** Reads the run's ID from the details URL. Until a run is bound, GitHub returns the App's homepage here. */
function runIdOf(url: string | null): number | undefined {
  const id = /\/actions\/runs\/([1-9]\d{0,15})$/.exec(url ?? "")?.[1];
  return id === undefined ? undefined : Number(id);
}

function statusOf(status: string): BotRequest["status"] {
  return status === "completed" || status === "in_progress" ? status : "queued";
}

function toApproval(check: Check): StoredApproval | undefined {
  const record = parseApproval(check.output.text);
  if (record === undefined || check.app === null) return undefined;

  const key = approvalKey(record);
  if (check.external_id !== key) return undefined;
  return { id: check.id, appId: check.app.id, sha: check.head_sha, key, record };
}

function unexpectedResponse(): never {
  throw new Error("GitHub didn't return the check run that was written");
}
