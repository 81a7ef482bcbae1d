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
  /** False if none of the pull request's comments is ours. */
  readonly mayHaveOwnComment: boolean;
  /** The requested files' texts. A file is left out if GitHub didn't return its exact content. */
  readonly texts: ReadonlyMap<string, string>;
}

interface Answer {
  readonly [file: `f${number}`]: QueriedBlob;
  readonly id: string;
  readonly defaultBranchRef: { readonly target: { readonly oid: string } };
  readonly settings: QueriedBlob;
  readonly pullRequest?: {
    readonly comments: {
      readonly totalCount: number;
      readonly nodes: readonly { readonly viewerDidAuthor: boolean }[];
    };
  };
}

/** Reads the default branch, some files and who has commented. Returns undefined if the query fails. */
export async function readOverview(
  github: GitHub,
  { number, settingsPath, files }: OverviewRequest,
  options: GitHubCallOptions,
): Promise<Overview | undefined> {
  const blob = (name: string, file: string) =>
    `${name}: object(expression: ${JSON.stringify(file)}) { ... on Blob { oid text } }`;
  const comments = "comments(first: 100) { totalCount nodes { viewerDidAuthor } }";
  const fields = [
    "id",
    "defaultBranchRef { target { oid } }",
    ...(number ? [`pullRequest(number: ${number}) { ${comments} }`] : []),
    blob("settings", `HEAD:${settingsPath}`),
    ...files.map((file, index) => blob(`f${index}`, file)),
  ];

  const answer = await queryRepository<Answer>(github, fields, options);
  if (answer === undefined) return undefined;

  const settings = exactText(answer.settings);
  const hasUnreadableSettings = answer.settings !== null && settings === undefined;
  if (hasUnreadableSettings) return undefined;

  const texts = new Map<string, string>();
  for (const [index, file] of files.entries()) {
    const text = exactText(answer[`f${index}`]);
    if (text !== undefined) texts.set(file, text);
  }

  const { totalCount, nodes } = answer.pullRequest?.comments ?? { totalCount: 0, nodes: [] };
  const mayHaveOwnComment = nodes.length < totalCount || nodes.some(({ viewerDidAuthor }) => viewerDidAuthor);
  const defaultSha = answer.defaultBranchRef.target.oid;
  return { repositoryId: answer.id, defaultSha, settings, mayHaveOwnComment, texts };
}
