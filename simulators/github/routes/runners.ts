import { type Answer, type Call, type Route, repositoryOf } from "../route.ts";
import { presentRunner } from "../runs/present-run.ts";

const path = "/repos/:owner/:repo/actions/runners";

/** Self-hosted runners of the repository. */
export const runnerRoutes: readonly Route[] = [
  { method: "GET", path, needs: ["administration=read"], handle: list },
  { method: "POST", path: `${path}/registration-token`, needs: ["administration=write"], handle: createToken },
];

function createToken(call: Call): Answer {
  const expiresAt = new Date(call.state.now().getTime() + 3_600_000);
  return { status: 201, body: { token: `REGISTER${repositoryOf(call).id}`, expires_at: expiresAt.toISOString() } };
}

function list(call: Call): Answer {
  const name = call.query.get("name");
  const found = repositoryOf(call).runners.filter((runner) => name === null || runner.name === name);
  return { list: found.map(presentRunner), wrap: (page) => ({ total_count: found.length, runners: page }) };
}
