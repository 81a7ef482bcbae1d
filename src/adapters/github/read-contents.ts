import { failedCall, type UserError } from "../../shared/errors.ts";
import type { GitHub, GitHubCallOptions } from "./connect-github.ts";
import { queryRepository } from "./query-repository.ts";

/** Returns a text for each commit that is the same whenever the paths have the same content. */
export async function readContents(
  github: GitHub,
  commits: readonly string[],
  paths: readonly string[],
  options: GitHubCallOptions,
): Promise<ReadonlyMap<string, string>> {
  const fields = commits.flatMap((sha, row) =>
    paths.map((path, column) => {
      const expression = JSON.stringify(`${sha}:${path === "." ? "" : path}`);
      return `c${row}p${column}: object(expression: ${expression}) { oid }`;
    }),
  );
  const answer = await queryRepository<Record<string, { readonly oid: string } | null>>(github, fields, options);
  if (answer === undefined) throw contentsUnreadable();

  const contentOf = (row: number) => paths.map((_, column) => answer[`c${row}p${column}`]?.oid).join();
  return new Map(commits.map((sha, row) => [sha, contentOf(row)]));
}

function contentsUnreadable(): UserError {
  return failedCall(
    "Cannot find out what the default branch's pushes have changed",
    "GitHub's GraphQL API has failed",
    {
      code: "github_failed",
      hint: "The next scheduled run tries again.",
    },
  );
}
