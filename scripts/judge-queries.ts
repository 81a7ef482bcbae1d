/**
 * Checks every GraphQL query in src/ against GitHub's schema.
 *
 * Queries are built at run time, so this calls the functions that send them. It also searches the sources for
 * GraphQL calls, and reports each one that those functions didn't reach.
 */
import { readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import ts from "@typescript/typescript6";
import type { GitHub, GitHubClient } from "../src/adapters/github/connect-github.ts";
import { judgeQuery } from "./judge-query.ts";

export type Sender = (github: GitHub) => Promise<unknown>;

interface SentQuery {
  readonly text: string;
  readonly variables: Record<string, unknown> | undefined;
  readonly stack: string;
}

/** Lists the errors in the queries that the senders send, and the GraphQL calls in the files that none of them makes. */
export async function judgeQueries(files: readonly string[], senders: readonly Sender[]): Promise<string[]> {
  const sent = await recordQueries(senders);
  const errors = sent.flatMap(({ text, variables }) =>
    judgeQuery(text, variables).map((error) => `${error} In: ${text}`),
  );

  const isReached = (place: string) => sent.some(({ stack }) => stack.includes(`${place}:`));
  const missed = files.flatMap(findCalls).filter((places) => !places.some(isReached));
  return [...errors, ...missed.map(([place]) => `${place}: add a sender for this query to scripts/check-queries.ts`)];
}

async function recordQueries(senders: readonly Sender[]): Promise<readonly SentQuery[]> {
  const sent: SentQuery[] = [];
  const query = async (text: string, variables?: Record<string, unknown>): Promise<never> => {
    sent.push({ text, variables, stack: new Error().stack ?? "" });
    throw new Error("This GitHub only records queries");
  };

  // Only GraphQL is there, so a sender ends with an error when it tries the REST API instead.
  const client = { graphql: query, paginate: async () => [] } as unknown as GitHubClient;
  const connect = () => ({ octokit: async () => client, query, at: { owner: "acme", repo: "home-ops" } });
  await Promise.allSettled(senders.map((send) => send(connect())));
  return sent;
}

/** Finds the statements that send GraphQL. It returns the lines of each, as they appear in a stack trace. */
function findCalls(file: string): readonly (readonly string[])[] {
  const text = readFileSync(file, "utf8");
  if (!/graphql|query/i.test(text)) return [];

  const source = ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true);
  const lineAt = (position: number) => source.getLineAndCharacterOfPosition(position).line + 1;
  return descendantsOf(source)
    .filter(sendsGraphql)
    .map((call) => {
      const statement = ts.findAncestor(call, ts.isStatement) ?? call;
      const first = lineAt(statement.getStart());
      const length = lineAt(statement.end) - first + 1;
      return Array.from({ length }, (_, index) => `${pathToFileURL(file)}:${first + index}`);
    });
}

const descendantsOf = (node: ts.Node): ts.Node[] => [node, ...node.getChildren().flatMap(descendantsOf)];

function sendsGraphql(node: ts.Node): boolean {
  if (!ts.isCallExpression(node)) return false;

  const isSender = /(^|\.)(graphql(\.\w+)?|query|queryRepository|sendRepositoryQuery)$/.test(node.expression.getText());
  return isSender || /\/graphql["`]$/.test(node.arguments[0]?.getText() ?? "");
}
