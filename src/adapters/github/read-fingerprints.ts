import type { GitHub, GitHubCallOptions } from "./connect-github.ts";
import { awaitApi } from "./github-error.ts";
import { sendRepositoryQuery } from "./query-repository.ts";

/** Returns a fingerprint of `paths` for each commit. Equal fingerprints mean that the paths have the same content. */
export async function readFingerprints(
  github: GitHub,
  commits: readonly string[],
  paths: readonly string[],
  options: GitHubCallOptions,
): Promise<ReadonlyMap<string, string>> {
  // One GraphQL alias for each pair: `c2p0` is the Git object ID of the first path in the third commit.
  const fields = commits.flatMap((sha, row) =>
    paths.map((path, column) => {
      const expression = JSON.stringify(`${sha}:${path === "." ? "" : path}`);
      return `c${row}p${column}: object(expression: ${expression}) { oid }`;
    }),
  );
  const answer = await awaitApi(
    sendRepositoryQuery<Record<string, { readonly oid: string } | null>>(github, fields, options),
    "list the changes pushed to the default branch",
    "contents: read",
  );

  const fingerprintOf = (row: number) => paths.map((_, column) => answer[`c${row}p${column}`]?.oid).join();
  return new Map(commits.map((sha, row) => [sha, fingerprintOf(row)]));
}
