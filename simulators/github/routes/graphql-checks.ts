/** Answers a GraphQL mutation that creates check runs. */
import { nodeId } from "../present.ts";
import { type Call, Refusal, requirePermission } from "../route.ts";
import { createRun } from "./checks.ts";

const field = /(\w+): createCheckRun\(input: \$(\w+)\) \{ checkRun \{ id \} \}/g;

/** @returns undefined for any other request */
export function createCheckRuns(call: Call, query: string): object | undefined {
  if (!/^mutation \((\$\w+: CreateCheckRunInput!(, )?)+\) \{ +\}$/.test(query.replaceAll(field, ""))) return undefined;

  const data: Record<string, unknown> = {};
  const errors: object[] = [];
  for (const [, name = "", variable = ""] of query.matchAll(field)) {
    try {
      data[name] = { checkRun: { id: create(call, variable) } };
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      data[name] = null;
      errors.push({ type: error.status === 403 ? "FORBIDDEN" : "UNPROCESSABLE", path: [name], message: error.message });
    }
  }
  return { data, errors: errors.length > 0 ? errors : undefined };
}

function create(call: Call, variable: string): string {
  requirePermission(call, ["checks=write"]);

  const { repositoryId, headSha, name, status, conclusion, output } = Object(call.body["variables"])[variable];
  const repository = call.state.repositories.find(({ id }) => nodeId("Repository", id) === repositoryId);
  if (repository === undefined) throw new Refusal(404, "Could not resolve to a node.");
  if (!call.token.repositories.has(repository.id)) throw new Refusal(403, "Resource not accessible by integration");

  const parameters = { owner: repository.owner.login, repo: repository.name };
  const body = {
    name,
    head_sha: headSha,
    status: status?.toLowerCase(),
    conclusion: conclusion?.toLowerCase(),
    output,
  };
  return Object(createRun({ ...call, parameters, body })).body.node_id;
}
