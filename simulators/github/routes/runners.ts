import { type Answer, type Call, type Route, repositoryOf } from "../route.ts";
import { presentRunner } from "../runs/present-run.ts";

const path = "/repos/:owner/:repo/actions/runners";

/** Self-hosted runners of the repository. */
export const runnerRoutes: readonly Route[] = [
  { method: "GET", path, needs: ["administration=read"], handle: list },
  { method: "GET", path: `${path}/downloads`, needs: ["administration=read"], handle: listDownloads },
  { method: "POST", path: `${path}/registration-token`, needs: ["administration=write"], handle: createToken },
];

function listDownloads(call: Call): Answer {
  const { url, sha256 } = repositoryOf(call).runnerRelease;
  const body = ["osx-x64", "linux-arm", "linux-x64", "linux-arm64"].map((platform) => {
    const [os, architecture] = platform.split("-");
    const filename = `actions-runner-${platform}.tar.gz`;
    return { os, architecture, filename, download_url: `${url}/${filename}`, sha256_checksum: sha256 };
  });
  return { status: 200, body };
}

function createToken(call: Call): Answer {
  const expiresAt = new Date(call.state.now().getTime() + 3_600_000);
  return { status: 201, body: { token: `REGISTER${repositoryOf(call).id}`, expires_at: expiresAt.toISOString() } };
}

function list(call: Call): Answer {
  const name = call.query.get("name");
  const found = repositoryOf(call).runners.filter((runner) => name === null || runner.name === name);
  return { list: found.map(presentRunner), wrap: (page) => ({ total_count: found.length, runners: page }) };
}
