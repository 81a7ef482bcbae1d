import { enforcePushRules } from "../branch-rules.ts";
import { pullsFrom, setIssueState } from "../issues.ts";
import { presentGitCommit } from "../present-commit.ts";
import { moveBranch } from "../pushes.ts";
import {
  type Answer,
  type Call,
  Refusal,
  type Route,
  repositoryOf,
  requiredText,
  requirePermission,
  textOf,
} from "../route.ts";
import { readRef, readTree } from "./git.ts";

const needs = ["contents=write"];

/** Commits and branches made through the API. */
export const gitWriteRoutes: readonly Route[] = [
  { method: "POST", path: "/repos/:owner/:repo/git/trees", needs, handle: createTree },
  { method: "POST", path: "/repos/:owner/:repo/git/commits", needs, handle: createCommit },
  { method: "POST", path: "/repos/:owner/:repo/git/refs", needs, handle: createRef },
  { method: "PATCH", path: "/repos/:owner/:repo/git/refs/*ref", needs, handle: updateRef },
  { method: "DELETE", path: "/repos/:owner/:repo/git/refs/*ref", needs, handle: deleteRef },
];

function createTree(call: Call): Answer {
  const { objects } = repositoryOf(call);
  const files = objects.files(textOf(call, "base_tree") ?? "");
  for (const { path, content } of Array.isArray(call.body["tree"]) ? call.body["tree"] : []) {
    if (path.startsWith(".github/workflows/")) requirePermission(call, ["workflows=write"]);
    if (content !== undefined) files[path] = { mode: "100644", content: Buffer.from(content) };
    else if (path in files) delete files[path];
    else throw new Refusal(422, "GitRPC::BadObjectState");
  }
  return { ...readTree({ ...call, parameters: { ...call.parameters, sha: objects.tree(files) } }), status: 201 };
}

function createCommit(call: Call): Answer {
  const repository = repositoryOf(call);
  const sha = repository.objects.commit(repository.objects.files(requiredText(call, "tree", "Commit")), {
    parents: Array.isArray(call.body["parents"]) ? call.body["parents"] : [],
    message: requiredText(call, "message", "Commit"),
    time: Math.floor(call.state.now().getTime() / 1000),
  });
  return { status: 201, body: presentGitCommit({ apiUrl: call.apiUrl, repository }, sha) };
}

function createRef(call: Call): Answer {
  const branch = requiredText(call, "ref", "Reference").replace("refs/heads/", "");
  if (repositoryOf(call).branches.has(branch)) throw new Refusal(422, "Reference already exists");
  return { ...move(call, branch, "branch_creation"), status: 201 };
}

function updateRef(call: Call): Answer {
  const { branches, objects } = repositoryOf(call);
  const branch = (call.parameters["ref"] ?? "").replace("heads/", "");
  const history = objects.history(requiredText(call, "sha", "Reference"));
  const isFastForward = history.includes(branches.get(branch) ?? "");
  if (!isFastForward && call.body["force"] !== true) throw new Refusal(422, "Update is not a fast forward");
  enforcePushRules(repositoryOf(call), branch, call.token.actor);
  return move(call, branch, isFastForward ? "push" : "force_push");
}

/** GitHub closes the branch's open pull requests. */
function deleteRef(call: Call): Answer {
  const repository = repositoryOf(call);
  const branch = (call.parameters["ref"] ?? "").replace("heads/", "");
  if (!repository.branches.delete(branch)) throw new Refusal(422, "Reference does not exist");

  for (const thread of pullsFrom(call.state, repository)) {
    if (thread.issue.pull?.headRef === branch)
      setIssueState(call.state, thread, { to: "closed", sender: call.token.actor });
  }
  return { status: 204 };
}

function move(call: Call, branch: string, type: "push" | "force_push" | "branch_creation"): Answer {
  moveBranch(call.state, repositoryOf(call), {
    branch,
    type,
    sha: requiredText(call, "sha", "Reference"),
    sender: call.token.actor,
  });
  return readRef({ ...call, parameters: { ...call.parameters, ref: `heads/${branch}` } });
}
