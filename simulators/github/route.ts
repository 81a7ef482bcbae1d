/** A route has a path, a required permission and a handler. */
import type { App, Issue, Repository, Role, State, Token } from "./state.ts";

export interface Call {
  readonly state: State;
  readonly token: Token;
  readonly parameters: Readonly<Record<string, string>>;
  readonly query: URLSearchParams;
  /** The request's JSON object; empty when there is none. */
  readonly body: Readonly<Record<string, unknown>>;
  /** The API's base URL, without a trailing slash. */
  readonly apiUrl: string;
}

export type Answer =
  | { readonly status: number; readonly body?: unknown; readonly headers?: Readonly<Record<string, string>> }
  /** The server paginates the list. */
  | { readonly list: readonly unknown[]; readonly wrap?: (page: readonly unknown[]) => unknown };

export interface Route {
  readonly method: "GET" | "POST" | "PATCH" | "PUT" | "DELETE";
  /** `/repos/:owner/:repo/pulls/:number`. A final `*name` matches the rest. */
  readonly path: string;
  /** A token needs one of these, such as `issues=write`. An empty list allows every token. */
  readonly needs: readonly string[];
  handle(call: Call): Answer;
}

/** A route that requires an App's JWT. */
export interface AppRoute extends Omit<Route, "needs" | "handle"> {
  handle(call: AppCall): Answer;
}

export interface AppCall extends Omit<Call, "token"> {
  readonly app: App;
}

/** A route without authentication. */
export interface OpenRoute extends Omit<Route, "needs" | "handle"> {
  handle(call: Omit<Call, "token">): Answer;
}

/** An error response in GitHub's format. */
export class Refusal extends Error {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly details: Readonly<Record<string, unknown>>;

  constructor(
    status: number,
    message: string,
    { headers = {}, details = {} }: { readonly headers?: Record<string, string>; readonly details?: object } = {},
  ) {
    super(message);
    this.status = status;
    this.headers = headers;
    this.details = { ...details };
  }
}

/** A private repository that the token can't access is reported as not found. */
export function repositoryOf(call: Call): Repository {
  const found = findRepository(call);
  if (found === undefined || (found.isPrivate && !call.token.repositories.has(found.id)))
    throw new Refusal(404, "Not Found");
  return found;
}

export function findRepository({ state, parameters }: Pick<Call, "state" | "parameters">): Repository | undefined {
  const { owner, repo } = parameters;
  return state.repositories.find(({ owner: { login }, name }) => same(login, owner) && same(name, repo));
}

export function issueOf(call: Call): Issue {
  const issue = repositoryOf(call).issues.get(Number(call.parameters["number"]));
  if (issue === undefined) throw new Refusal(404, "Not Found");
  return issue;
}

/** Pull requests accept either permission. Issues require `issues`. */
export function mayWriteTo(call: Call, issue: Issue): void {
  requirePermission(call, issue.pull ? ["issues=write", "pull_requests=write"] : ["issues=write"]);
}

/** @throws Refusal 403 with GitHub's message and the accepted permissions */
export function requirePermission({ token }: Pick<Call, "token">, needs: readonly string[]): void {
  const granted = needs.length === 0 || needs.some((need) => isGranted(token, need));
  if (!granted) throw notAccessible(needs);
}

export function notAccessible(needs: readonly string[]): Refusal {
  return new Refusal(403, "Resource not accessible by integration", {
    headers: { "x-accepted-github-permissions": needs.join("; ") },
  });
}

/** Tells whether the token has a permission, such as `contents=read`. */
export function isGranted({ permissions }: Token, need: string): boolean {
  const [name = "", access] = need.split("=");
  const has = permissions[name];
  return has === "write" || (access === "read" && has === "read");
}

/** A text field of the request's body. */
export function textOf(call: Pick<Call, "body">, field: string): string | undefined {
  const value = call.body[field];
  return typeof value === "string" ? value : undefined;
}

/** @throws Refusal 422 */
export function requiredText(call: Call, field: string, resource: string): string {
  const value = textOf(call, field);
  if (value === undefined || value === "") throw invalid(resource, field, "missing_field");
  return value;
}

export function invalid(resource: string, field: string, code: string): Refusal {
  return new Refusal(422, "Validation Failed", { details: { errors: [{ resource, field, code }] } });
}

/** Converts a role to the older `permission` field. */
export function coarseRole(role: Role): "none" | "read" | "write" | "admin" {
  if (role === "maintain") return "write";
  return role === "triage" ? "read" : role;
}

function same(one: string, other: string | undefined): boolean {
  return one.toLowerCase() === other?.toLowerCase();
}
