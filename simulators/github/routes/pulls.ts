import { openIssue } from "../issues.ts";
import { mergePull } from "../merges.ts";
import { presentChanges } from "../present-commit.ts";
import { presentListedPull, presentPull, presentReview } from "../present-pull.ts";
import {
  type Answer,
  type Call,
  invalid,
  issueOf,
  Refusal,
  type Route,
  repositoryOf,
  requiredText,
  textOf,
} from "../route.ts";
import type { Issue, Pull } from "../state.ts";

const needs = ["pull_requests=read"];

export const pullRoutes: readonly Route[] = [
  { method: "GET", path: "/repos/:owner/:repo/pulls", needs, handle: listPulls },
  { method: "POST", path: "/repos/:owner/:repo/pulls", needs: ["pull_requests=write"], handle: createPull },
  { method: "GET", path: "/repos/:owner/:repo/pulls/:number", needs, handle: readPull },
  { method: "PATCH", path: "/repos/:owner/:repo/pulls/:number", needs: ["pull_requests=write"], handle: patchPull },
  { method: "GET", path: "/repos/:owner/:repo/pulls/:number/files", needs, handle: listFiles },
  { method: "GET", path: "/repos/:owner/:repo/pulls/:number/reviews", needs, handle: listReviews },
  { method: "GET", path: "/repos/:owner/:repo/commits/:sha/pulls", needs, handle: listMergedPulls },
  { method: "PUT", path: "/repos/:owner/:repo/pulls/:number/merge", needs: ["contents=write"], handle: merge },
];

function listPulls(call: Call): Answer {
  const place = { apiUrl: call.apiUrl, repository: repositoryOf(call) };
  const wanted = call.query.get("state") ?? "open";
  const head = call.query.get("head");
  const issues = [...place.repository.issues.values()]
    .filter(({ state }) => wanted === "all" || state === wanted)
    .filter(({ pull }) => head === null || head === `${pull?.headOwner.login}:${pull?.headRef}`);
  return {
    list: issues.toReversed().flatMap((issue) => (issue.pull ? [presentListedPull(place, issue, issue.pull)] : [])),
  };
}

function createPull(call: Call): Answer {
  const repository = repositoryOf(call);
  const field = (name: string) => requiredText(call, name, "PullRequest");
  const headSha = repository.branches.get(field("head"));
  if (headSha === undefined) throw invalid("PullRequest", "head", "invalid");
  const head = { headRepository: repository, headOwner: repository.owner, headRef: field("head"), headSha };
  const pull = { id: call.state.nextId(), ...head, baseRef: field("base"), draft: false, reviews: [] };
  const issue = openIssue(call.state, repository, {
    user: call.token.actor,
    title: field("title"),
    body: textOf(call, "body") ?? "",
    pull,
  });
  return { status: 201, body: presentPull({ apiUrl: call.apiUrl, repository }, issue, pull) };
}

function merge(call: Call): Answer {
  const method = (["squash", "rebase"] as const).find((name) => name === textOf(call, "merge_method")) ?? "merge";
  const sha = mergePull(call.state, { repository: repositoryOf(call), issue: issueOf(call) }, method, call.token.actor);
  return { status: 200, body: { sha, merged: true, message: "Pull Request successfully merged" } };
}

function pullOf(call: Call): Issue & { readonly pull: Pull } {
  const issue = issueOf(call);
  if (issue.pull === undefined) throw new Refusal(404, "Not Found");
  return { ...issue, pull: issue.pull };
}

function readPull(call: Call): Answer {
  const issue = pullOf(call);
  const place = { apiUrl: call.apiUrl, repository: repositoryOf(call) };
  return { status: 200, body: presentPull(place, issue, issue.pull) };
}

function patchPull(call: Call): Answer {
  const { title, body } = pullOf(call);
  Object.assign(issueOf(call), { title: textOf(call, "title") ?? title, body: textOf(call, "body") ?? body });
  return readPull(call);
}

function listFiles(call: Call): Answer {
  const repository = repositoryOf(call);
  const { objects, branches } = repository;
  const { pull } = pullOf(call);
  const base = objects.history(branches.get(pull.baseRef) ?? "");
  const parted = objects.history(pull.headSha).find((sha) => base.includes(sha)) ?? "";
  return { list: presentChanges({ apiUrl: call.apiUrl, repository }, parted, pull.headSha) };
}

function listReviews(call: Call): Answer {
  const place = { apiUrl: call.apiUrl, repository: repositoryOf(call) };
  const { number, pull } = pullOf(call);
  return { list: pull.reviews.map((review) => presentReview(place, number, review)) };
}

/** Only for commits on the default branch. For others, GitHub also lists open pull requests. */
function listMergedPulls(call: Call): Answer {
  const place = { apiUrl: call.apiUrl, repository: repositoryOf(call) };
  const sha = call.parameters["sha"] ?? "";
  const list = [...place.repository.issues.values()].flatMap((issue) =>
    issue.pull?.merge?.commits.includes(sha) ? [presentListedPull(place, issue, issue.pull)] : [],
  );
  return { list };
}
