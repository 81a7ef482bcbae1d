import { type Answer, type Call, Refusal, type Route, repositoryOf } from "../route.ts";
import type { Artifact } from "../state.ts";

const path = "/repos/:owner/:repo/actions/artifacts";

export const artifactRoutes: readonly Route[] = [
  { method: "GET", path, needs: ["actions=read"], handle: list },
  { method: "GET", path: `${path}/:id/:format`, needs: ["actions=read"], handle: download },
  { method: "DELETE", path: `${path}/:id`, needs: ["actions=write"], handle: remove },
];

function list(call: Call): Answer {
  const repository = repositoryOf(call);
  const found = [...repository.artifacts.values()].toReversed().map((artifact) => {
    const { id, name, bytes, expired = false, runId, branch, headRepositoryId } = artifact;
    const url = `${call.apiUrl}/repos/${repository.owner.login}/${repository.name}/actions/artifacts/${id}`;
    return {
      ...{ id, node_id: `artifact-${id}`, name, size_in_bytes: bytes, url, archive_download_url: `${url}/zip` },
      ...{ expired, created_at: null, updated_at: null, expires_at: null },
      workflow_run: {
        id: runId,
        repository_id: repository.id,
        head_repository_id: headRepositoryId,
        head_branch: branch,
      },
    };
  });
  return { list: found, wrap: (page) => ({ total_count: found.length, artifacts: page }) };
}

function download(call: Call): Answer {
  return { status: 302, headers: { location: artifactOf(call).contentUrl } };
}

function remove(call: Call): Answer {
  repositoryOf(call).artifacts.delete(artifactOf(call).id);
  return { status: 204 };
}

function artifactOf(call: Call): Artifact {
  const artifact = repositoryOf(call).artifacts.get(Number(call.parameters["id"]));
  if (artifact === undefined) throw new Refusal(404, "Not Found");
  return artifact;
}
