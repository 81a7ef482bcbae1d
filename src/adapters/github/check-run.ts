import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { awaitApi, failureStatus } from "./github-error.ts";

export interface CheckAnnotation {
  readonly path: string;
  readonly startLine: number;
  readonly endLine: number;
  readonly level: "notice" | "warning" | "failure";
  readonly title?: string;
  readonly message: string;
}

export interface CheckResult {
  readonly conclusion: "success" | "failure" | "neutral" | "cancelled" | "action_required";
  readonly title: string;
  /** Markdown. Like `text`, it is cut off at 65,535 bytes. */
  readonly summary: string;
  readonly text?: string;
  readonly annotations: readonly CheckAnnotation[];
  /** An ID for finding the check run later. GitHub doesn't display the ID. */
  readonly externalId?: string;
}

export interface CheckRun {
  readonly id: number;
  readonly url: string;
}

// GitHub's limit: https://docs.github.com/en/rest/checks/runs
const annotationsPerRequest = 50;
// The reference says characters, but GitHub counts bytes: https://github.com/github/docs/issues/35252
const maxTextBytes = 65_535;

/** Creates a check run that is in progress. */
export async function beginCheckRun(
  github: GitHub,
  check: { readonly name: string; readonly sha: string; readonly detailsUrl?: string; readonly externalId?: string },
  options: GitHubCallOptions,
): Promise<CheckRun> {
  const { rest, repo } = await openApi(github, options);
  const call = rest.checks.create({
    ...repo,
    name: check.name,
    head_sha: check.sha,
    status: "in_progress",
    details_url: check.detailsUrl,
    external_id: check.externalId,
  });

  const { data } = await awaitApi(call, "create the check run", "checks: write");
  return { id: data.id, url: data.html_url ?? "" };
}

/** Completes a check run. Sends the annotations in batches. The last batch sets the conclusion. */
export async function finishCheckRun(
  github: GitHub,
  { id }: CheckRun,
  result: CheckResult,
  options: GitHubCallOptions,
) {
  const { rest, repo, onceFound } = await openApi(github, options);
  const { conclusion, externalId, title, summary, text } = result;

  const remaining = result.annotations.map(toApi);
  do {
    const annotations = remaining.splice(0, annotationsPerRequest);
    const output = { title, summary, text, annotations };
    const completion = remaining.length === 0 && { conclusion, status: "completed" as const, external_id: externalId };
    const call = sendOutput(output, (accepted) =>
      onceFound(() => rest.checks.update({ ...repo, check_run_id: id, ...completion, output: accepted })),
    );
    await awaitApi(call, "finish the check run", "checks: write");
  } while (remaining.length > 0);
}

interface CheckOutput extends Pick<CheckResult, "title" | "summary" | "text"> {
  readonly annotations?: ReturnType<typeof toApi>[];
}

const refusedOutput = { title: "No details", summary: "GitHub refused the text of this check. See the workflow run." };

/** Sends a check's output, and less of it each time that GitHub refuses it. An unfinished check would block merges. */
async function sendOutput(output: CheckOutput, send: (output: CheckOutput) => Promise<unknown>): Promise<unknown> {
  const brief = { title: output.title, summary: cutOff(output.summary) };
  const sendInstead = (less: CheckOutput) => (error: unknown) => {
    if (![400, 413, 422].includes(failureStatus(error) ?? 0)) throw error;
    return send(less);
  };

  return send({ ...output, ...brief, text: output.text && cutOff(output.text) })
    .catch(sendInstead(brief))
    .catch(sendInstead(refusedOutput));
}

/** Returns the whole characters that fit into a check's summary or text. */
function cutOff(text: string): string {
  return text.slice(0, new TextEncoder().encodeInto(text, new Uint8Array(maxTextBytes)).read);
}

/** Gives the check run `id` the conclusion, texts and link of a finished check run. */
export async function copyCheckResult(
  github: GitHub,
  { conclusion, details_url: url, output }: Awaited<ReturnType<typeof readCheckRuns>>[number],
  id: number,
  options: GitHubCallOptions,
): Promise<void> {
  const { rest, repo, onceFound } = await openApi(github, options);
  const texts = { title: output.title ?? "", summary: output.summary ?? "", text: output.text ?? "" };
  const result = { conclusion: conclusion ?? undefined, details_url: url ?? undefined, output: texts };
  const call = onceFound(() => rest.checks.update({ ...repo, check_run_id: id, ...result }));
  await awaitApi(call, "update the check run", "checks: write");
}

interface CheckPlace {
  readonly name: string;
  readonly sha: string;
}

interface EndedCheck extends CheckPlace, Omit<CheckResult, "annotations"> {}

/** Creates a check run that has already ended. */
export async function recordCheckRun(
  github: GitHub,
  { name, sha, externalId, conclusion, ...output }: EndedCheck,
  options: GitHubCallOptions,
): Promise<void> {
  const { rest, repo } = await openApi(github, options);
  const check = { ...repo, name, head_sha: sha, external_id: externalId, conclusion };
  const call = sendOutput(output, (accepted) => rest.checks.create({ ...check, output: accepted }));
  await awaitApi(call, "create the check run", "checks: write");
}

/**
 * Creates finished check runs that differ only in their names. Uses one GraphQL call, with REST as the fallback.
 *
 * @param repositoryId the repository's ID in the GraphQL API
 */
export async function recordCheckRuns(
  github: GitHub,
  { names, repositoryId, sha, conclusion, title, summary }: CheckRuns,
  options: GitHubCallOptions,
): Promise<void> {
  const common = {
    repositoryId,
    headSha: sha,
    status: "COMPLETED",
    conclusion: conclusion.toUpperCase(),
    output: { title, summary },
  };
  const inputs = names.map((name) => ({ ...common, name }));
  if (names.length > 1 && (await createAll(github, inputs, options))) return;

  for (const name of names) await recordCheckRun(github, { name, sha, conclusion, title, summary }, options);
}

interface CheckRuns extends Pick<CheckResult, "conclusion" | "title" | "summary"> {
  readonly names: readonly string[];
  readonly repositoryId: string;
  readonly sha: string;
}

/** Creates check runs in one mutation, and returns whether all succeeded. Duplicates from a retry are harmless. */
async function createAll(github: GitHub, inputs: readonly object[], options: GitHubCallOptions): Promise<boolean> {
  const { request } = await openApi(github, options);
  const variables = Object.fromEntries(inputs.map((input, index) => [`c${index}`, input]));
  const parameters = Object.keys(variables).map((name) => `$${name}: CreateCheckRunInput!`);
  const fields = Object.keys(variables).map((name) => `${name}: createCheckRun(input: $${name}) { checkRun { id } }`);

  const call = github.query?.(`mutation (${parameters.join(", ")}) { ${fields.join(" ")} }`, { ...variables, request });
  return (await call?.catch(() => options.signal?.throwIfAborted())) !== undefined;
}

/**
 * Lists all the commit's finished check runs with this name, from any App, newest first.
 * `at` is in Unix milliseconds.
 */
export async function listCheckRuns(github: GitHub, place: CheckPlace, options: GitHubCallOptions) {
  return (await readCheckRuns(github, place, options))
    .toSorted((a, b) => b.id - a.id)
    .flatMap(({ conclusion, completed_at: at, external_id: externalId, html_url: url, output: { summary } }) =>
      at
        ? {
            at: Date.parse(at),
            conclusion,
            externalId: externalId ?? "",
            summary: summary ?? "",
            url: url ?? undefined,
          }
        : [],
    );
}

/** Finds the unfinished check run that was begun with this external id. */
export async function findRunningCheck(
  github: GitHub,
  place: CheckPlace & { readonly externalId: string | undefined },
  options: GitHubCallOptions,
): Promise<CheckRun | undefined> {
  const checks = await readCheckRuns(github, place, options);
  const found = checks.find(({ status, external_id: id }) => status !== "completed" && id === place.externalId);
  return found && { id: found.id, url: found.html_url ?? "" };
}

/** Lists the commit's check runs with this name in GitHub's own format, including unfinished ones. */
export async function readCheckRuns(github: GitHub, { name, sha }: CheckPlace, options: GitHubCallOptions) {
  const { rest, repo, paginate } = await openApi(github, options);
  const call = paginate(rest.checks.listForRef, { ...repo, ref: sha, check_name: name, filter: "all", per_page: 100 });
  return awaitApi(call, "read the check runs", "checks: read");
}

function toApi(annotation: CheckAnnotation) {
  return {
    path: annotation.path,
    start_line: annotation.startLine,
    end_line: annotation.endLine,
    annotation_level: annotation.level,
    message: annotation.message,
    title: annotation.title,
  };
}
