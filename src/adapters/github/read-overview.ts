/** Reads, in one call, everything needed to decide whether a push or pull request needs a diff. */
import type { GitHub, GitHubCallOptions } from "./connect-github.ts";
import { exactText, type QueriedBlob, queryRepository } from "./query-repository.ts";

export interface OverviewRequest {
  /** The pull request's number, if any. */
  readonly number?: number;
  readonly settingsPath: string;
  /** Files to read, as `<commit>:<path>`. */
  readonly files: readonly string[];
}

export interface Overview {
  /** The repository's ID in the GraphQL API. */
  readonly repositoryId: string;
  /** The head of the default branch. */
  readonly defaultSha: string;
  /** The text of the settings file on the default branch, if the file exists. */
  readonly settings: string | undefined;
  /** The texts of all comments on the pull request, whoever wrote them. */
  readonly comments: readonly string[];
  /** The requested files' texts. A file is left out if GitHub didn't return its exact content. */
  readonly texts: ReadonlyMap<string, string>;
}

interface Answer {
  readonly [file: `f${number}`]: QueriedBlob;
  readonly id: string;
  readonly defaultBranchRef: { readonly target: { readonly oid: string } };
  readonly settings: QueriedBlob;
  readonly pullRequest?: { readonly comments: { readonly totalCount: number; readonly nodes: { body: string }[] } };
}

/** Reads the default branch, the comments and some files. Returns undefined if the query fails or is incomplete. */
export async function readOverview(
  github: GitHub,
  { number, settingsPath, files }: OverviewRequest,
  options: GitHubCallOptions,
): Promise<Overview | undefined> {
  const blob = (name: string, file: string) =>
    `${name}: object(expression: ${JSON.stringify(file)}) { ... on Blob { oid text } }`;
  const fields = [
    "id",
    "defaultBranchRef { target { oid } }",
    ...(number ? [`pullRequest(number: ${number}) { comments(first: 100) { totalCount nodes { body } } }`] : []),
    blob("settings", `HEAD:${settingsPath}`),
    ...files.map((file, index) => blob(`f${index}`, file)),
  ];

  const answer = await queryRepository<Answer>(github, fields, options);
  if (answer === undefined) return undefined;

  const { totalCount, nodes } = answer.pullRequest?.comments ?? { totalCount: 0, nodes: [] };
  const settings = exactText(answer.settings);
  const lacksComments = nodes.length < totalCount;
  const hasUnreadableSettings = answer.settings !== null && settings === undefined;
  if (lacksComments || hasUnreadableSettings) return undefined;

  const texts = new Map<string, string>();
  for (const [index, file] of files.entries()) {
    const text = exactText(answer[`f${index}`]);
    if (text !== undefined) texts.set(file, text);
  }

  const comments = nodes.map(({ body }) => body);
  return { repositoryId: answer.id, defaultSha: answer.defaultBranchRef.target.oid, settings, comments, texts };
}
