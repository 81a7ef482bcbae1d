/** Formats commits and their changes for the REST API. */
import { nodeId, type RepositoryContext, repositoryUrl, repositoryWebUrl } from "./present.ts";
import type { Repository } from "./state.ts";

/** The format of `git/commits`. */
export function presentGitCommit(place: RepositoryContext, sha: string) {
  const { message, person, tree, parents } = describe(place, sha);
  return {
    sha,
    node_id: nodeId("Commit", place.repository.id),
    url: `${repositoryUrl(place)}/git/commits/${sha}`,
    html_url: webAddress(place, sha),
    author: person,
    committer: person,
    message,
    tree,
    parents: parents.map((parent) => ({
      sha: parent,
      url: `${repositoryUrl(place)}/git/commits/${parent}`,
      html_url: webAddress(place, parent),
    })),
    verification: { verified: false, reason: "unsigned", signature: null, payload: null, verified_at: null },
  };
}

/** The format used in comparisons. */
export function presentCommit(place: RepositoryContext, sha: string) {
  const { message, person, tree, parents } = describe(place, sha);
  const url = `${repositoryUrl(place)}/commits/${sha}`;
  return {
    sha,
    node_id: nodeId("Commit", place.repository.id),
    url,
    html_url: webAddress(place, sha),
    comments_url: `${url}/comments`,
    commit: {
      url: `${repositoryUrl(place)}/git/commits/${sha}`,
      author: person,
      committer: person,
      message,
      comment_count: 0,
      tree,
    },
    // No GitHub account has the commit's email address.
    author: null,
    committer: null,
    parents: parents.map((parent) => ({
      sha: parent,
      url: `${repositoryUrl(place)}/commits/${parent}`,
      html_url: webAddress(place, parent),
    })),
  };
}

/** The files in which one commit differs from another. */
export function presentChanges(place: RepositoryContext, before: string, after: string) {
  const old = blobsOf(place.repository, before);
  const now = blobsOf(place.repository, after);
  const changed = [...new Set([...old.keys(), ...now.keys()])]
    .toSorted()
    .filter((path) => old.get(path) !== now.get(path));
  const renames = findRenames(old, now);
  const formerPaths = new Set(renames.values());

  return changed
    .filter((path) => !formerPaths.has(path))
    .map((filename) => {
      const path = encodeURI(filename);
      const newStatus = renames.has(filename) ? "renamed" : "added";
      const oldStatus = now.has(filename) ? "modified" : "removed";
      return {
        sha: (now.get(filename) ?? old.get(filename) ?? "").split(" ")[1] ?? null,
        filename,
        status: old.has(filename) ? oldStatus : newStatus,
        previous_filename: renames.get(filename),
        additions: 0,
        deletions: 0,
        changes: 0,
        blob_url: `${repositoryWebUrl(place)}/blob/${after}/${path}`,
        raw_url: `${repositoryWebUrl(place)}/raw/${after}/${path}`,
        contents_url: `${repositoryUrl(place)}/contents/${path}?ref=${after}`,
      };
    });
}

/** Maps the new path of each moved file to its old one. GitHub also finds files that were moved and edited. */
function findRenames(old: ReadonlyMap<string, string>, now: ReadonlyMap<string, string>): ReadonlyMap<string, string> {
  const removed = new Map([...old].filter(([path]) => !now.has(path)).map(([path, content]) => [content, path]));
  const renames = new Map<string, string>();
  for (const [path, content] of now) {
    const former = removed.get(content);
    if (former === undefined || old.has(path)) continue;

    renames.set(path, former);
    removed.delete(content);
  }
  return renames;
}

/** Maps each path to its mode and object id. */
function blobsOf({ objects }: Repository, sha: string): ReadonlyMap<string, string> {
  const files = objects.walk(objects.commits.get(sha)?.tree ?? "").filter(({ mode }) => mode !== "040000");
  return new Map(files.map(({ path, mode, sha: blob }) => [path, `${mode} ${blob}`]));
}

function describe(place: RepositoryContext, sha: string) {
  const commit = place.repository.objects.commits.get(sha);
  const tree = commit?.tree ?? "";
  const date = new Date((commit?.time ?? 0) * 1000).toISOString();
  return {
    message: commit?.message ?? "",
    person: { name: "playground", email: "playground@example.test", date },
    tree: { sha: tree, url: `${repositoryUrl(place)}/git/trees/${tree}` },
    parents: commit?.parents ?? [],
  };
}

function webAddress(place: RepositoryContext, sha: string): string {
  return `${repositoryWebUrl(place)}/commit/${sha}`;
}
