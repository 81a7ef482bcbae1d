/** Answers GraphQL queries about one repository. They can combine the fields below in any order. */
import { nodeId } from "../present.ts";
import { presentChanges } from "../present-commit.ts";
import { type Call, findRepository, isGranted } from "../route.ts";
import type { Comment, Issue, Repository, User } from "../state.ts";

interface Field {
  /** Matches the field with its selection. The first group is its name in the answer. */
  readonly pattern: RegExp;
  readonly needs?: string;
  resolve(repository: Repository, groups: readonly string[], viewer: User): unknown;
}

const fields: readonly Field[] = [
  {
    pattern: /(\w+): object\(oid: "([0-9a-f]{40})"\) \{ \.\.\. on Blob \{ text \} \}/g,
    needs: "contents=read",
    resolve: ({ objects }, [sha = ""]) => presentBlob(objects.blobs.get(sha)),
  },
  {
    pattern: /(\w+): object\(expression: ("(?:[^"\\]|\\.)*")\) \{ \.\.\. on Blob \{ oid text \} \}/g,
    needs: "contents=read",
    resolve: (repository, [expression = ""]) => findBlob(repository, JSON.parse(expression)),
  },
  {
    pattern: /(\w+): object\(expression: ("(?:[^"\\]|\\.)*")\) \{ oid \}/g,
    needs: "contents=read",
    resolve: (repository, [expression = ""]) => {
      const oid = findObject(repository, JSON.parse(expression));
      return oid === undefined ? null : { oid };
    },
  },
  { pattern: /(?<=^| )(id)(?= |$)/g, resolve: ({ id }) => nodeId("Repository", id) },
  {
    pattern: /(defaultBranchRef) \{ target \{ oid \} \}/g,
    needs: "contents=read",
    resolve: ({ branches, defaultBranch }) => ({ target: { oid: branches.get(defaultBranch) } }),
  },
  {
    pattern:
      /(pullRequest)\(number: (\d+)\) \{ comments\(first: 100\) \{ totalCount nodes \{ viewerDidAuthor \} \} \}/g,
    needs: "pull_requests=read",
    resolve: ({ issues }, [number], viewer) => presentComments(issues.get(Number(number))?.comments ?? [], viewer),
  },
  {
    pattern:
      /(\w+): pullRequest\(number: (\d+)\) \{ files\(first: 100\) \{ totalCount nodes \{ path changeType \} \} \}/g,
    needs: "pull_requests=read",
    resolve: (repository, [number]) => presentFiles(repository, repository.issues.get(Number(number))),
  },
];

const frame =
  /^query \(\$owner: String!, \$repo: String!\) \{ repository\(owner: \$owner, name: \$repo\) \{ (.*) \} \}$/;

/** @returns undefined for a query that the simulator doesn't know */
export function readRepository(call: Call, query: string): object | undefined {
  const selection = frame.exec(query)?.[1];
  const unknown = fields.reduce((rest, { pattern }) => rest?.replaceAll(pattern, ""), selection);
  if (selection === undefined || unknown?.trim() !== "") return undefined;

  const repository = findRepository({ state: call.state, parameters: Object(call.body["variables"]) });
  if (repository === undefined || (repository.isPrivate && !call.token.repositories.has(repository.id))) {
    const error = { type: "NOT_FOUND", path: ["repository"], message: "Could not resolve to a Repository." };
    return { data: { repository: null }, errors: [error] };
  }

  const data: Record<string, unknown> = {};
  const errors: object[] = [];
  for (const { pattern, needs, resolve } of fields) {
    const isAllowed = needs === undefined || isGranted(call.token, needs);
    for (const [, name = "", ...groups] of selection.matchAll(pattern)) {
      data[name] = isAllowed ? resolve(repository, groups, call.token.actor) : null;
      if (!isAllowed) errors.push(forbidden(name));
    }
  }
  return { data: { repository: data }, errors: errors.length > 0 ? errors : undefined };
}

function forbidden(field: string): object {
  return { type: "FORBIDDEN", path: ["repository", field], message: "Resource not accessible by integration" };
}

function presentComments(all: readonly Comment[], viewer: User) {
  const nodes = all.slice(0, 100).map(({ user }) => ({ viewerDidAuthor: user.id === viewer.id }));
  return { comments: { totalCount: all.length, nodes } };
}

function presentFiles(repository: Repository, issue: Issue | undefined) {
  if (issue?.pull === undefined) return null;

  const { baseRef, headSha } = issue.pull;
  const base = repository.objects.history(repository.branches.get(baseRef) ?? "");
  const parted = repository.objects.history(headSha).find((sha) => base.includes(sha)) ?? "";
  const all = presentChanges({ apiUrl: "", repository }, parted, headSha).map(({ filename: path, status }) => {
    return { path, changeType: status === "removed" ? "DELETED" : status.toUpperCase() };
  });
  return { files: { totalCount: all.length, nodes: all.slice(0, 100) } };
}

/** Resolves `<commit>:<path>`, where `HEAD` is the default branch. */
function findObject({ objects, branches, defaultBranch }: Repository, expression: string) {
  const [, revision = "", path = ""] = /^([^:]*):(.*)$/s.exec(expression) ?? [];
  const commit = objects.commits.get(branches.get(revision === "HEAD" ? defaultBranch : revision) ?? revision);

  let oid = commit?.tree;
  for (const part of path.split("/").filter(Boolean))
    oid = objects.trees.get(oid ?? "")?.find(({ name }) => name === part)?.sha;
  return oid;
}

/** A folder has none of a blob's fields. */
function findBlob(repository: Repository, expression: string) {
  const { objects } = repository;
  const oid = findObject(repository, expression);
  if (oid === undefined) return null;
  return objects.blobs.has(oid) ? { oid, ...presentBlob(objects.blobs.get(oid)) } : {};
}

const maxTextBytes = 512_000;

/** Like GitHub, it has no text for a binary file, cuts a long text, and replaces bytes that aren't UTF-8. */
function presentBlob(content: Buffer | undefined) {
  if (content === undefined) return null;
  return { text: content.includes(0) ? null : content.subarray(0, maxTextBytes).toString("utf8") };
}
