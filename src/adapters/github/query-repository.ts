import { blobId } from "../../shared/blob-id.ts";
import { decodeText, withoutLoneCr } from "../../shared/decode-text.ts";
import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { isUnavailable } from "./github-error.ts";

/** A file in a GraphQL response, or null if the file is missing. */
export type QueriedBlob = { readonly oid?: string; readonly text?: string | null } | null;

/**
 * Queries fields of the repository with GraphQL, to save REST calls.
 *
 * @returns undefined if any part of the query fails. The caller then falls back to REST, which reports the error.
 */
export async function queryRepository<Fields>(
  github: GitHub,
  fields: readonly string[],
  options: GitHubCallOptions,
): Promise<Fields | undefined> {
  try {
    return await sendQuery<Fields>(github, fields, options);
  } catch {
    options.signal?.throwIfAborted();
    return undefined;
  }
}

/**
 * Queries fields that have no REST fallback.
 * It retries during an outage, and throws if any part of the query fails.
 */
export async function sendRepositoryQuery<Fields>(
  github: GitHub,
  fields: readonly string[],
  options: GitHubCallOptions,
): Promise<Fields> {
  try {
    return await sendQuery<Fields>(github, fields, options);
  } catch (error) {
    if (!isUnavailable(error)) throw error;
    // Unlike `github.query`, Octokit's own `graphql` retries.
    const { graphql } = await github.octokit();
    return sendQuery<Fields>({ ...github, query: graphql }, fields, options);
  }
}

async function sendQuery<Fields>(
  github: GitHub,
  fields: readonly string[],
  options: GitHubCallOptions,
): Promise<Fields> {
  const { repo } = await openApi(github, options);
  const query = `query ($owner: String!, $repo: String!) { repository(owner: $owner, name: $repo) { ${fields.join(" ")} } }`;

  const answer = await github.query?.<{ readonly repository: Fields | null }>(query, repo);
  if (!answer?.repository) throw new Error("The GraphQL query returned no repository");
  return answer.repository;
}

/** Reads one file, given as `<commit>:<path>`. Returns undefined if the query fails. */
export async function queryFile(github: GitHub, file: string, options: GitHubCallOptions) {
  const field = `file: object(expression: ${JSON.stringify(file)}) { ... on Blob { oid text } }`;
  return (await queryRepository<{ readonly file: QueriedBlob }>(github, [field], options))?.file;
}

/**
 * Returns a blob's text as `decodeFile` would, or undefined if it isn't text or doesn't hash to the blob's ID.
 *
 * GitHub truncates text at 512,000 bytes, converts other encodings, and returns no text for files that look binary.
 */
export function exactText(blob: QueriedBlob | undefined, id = blob?.oid): string | undefined {
  const text = blob?.text;
  const decoded = typeof text === "string" && blobId(text) === id ? decodeText(Buffer.from(text)) : undefined;
  return decoded && withoutLoneCr(decoded);
}
