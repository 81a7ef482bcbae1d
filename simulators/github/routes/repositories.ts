import { presentUser } from "../present.ts";
import { presentRepository } from "../present-repository.ts";
import {
  type Answer,
  type Call,
  coarseRole,
  findRepository,
  invalid,
  Refusal,
  type Route,
  repositoryOf,
  requiredText,
} from "../route.ts";
import { repositoryActions } from "../world/repositories.ts";

/** Repositories and collaborator permissions. */
export const repositoryRoutes: readonly Route[] = [
  { method: "GET", path: "/repos/:owner/:repo", needs: ["metadata=read"], handle: (call) => read(call, 200) },
  { method: "DELETE", path: "/repos/:owner/:repo", needs: ["administration=write"], handle: remove },
  { method: "POST", path: "/user/repos", needs: ["administration=write"], handle: create },
  { method: "POST", path: "/orgs/:org/repos", needs: ["administration=write"], handle: create },
  {
    method: "GET",
    path: "/repos/:owner/:repo/collaborators/:username/permission",
    needs: ["metadata=read"],
    handle: readPermission,
  },
];

function read(call: Call, status: number): Answer {
  const repository = presentRepository({ apiUrl: call.apiUrl, repository: repositoryOf(call) });
  return { status, body: { ...repository, network_count: 0, subscribers_count: 0 } };
}

/** It always adds a first commit, as with `auto_init`. */
function create(call: Call): Answer {
  const { state, token } = call;
  const parameters = {
    owner: call.parameters["org"] ?? token.actor.login,
    repo: requiredText(call, "name", "Repository"),
  };
  if (findRepository({ state, parameters })) throw invalid("Repository", "name", "custom");

  const repository = repositoryActions(state).addRepository(`${parameters.owner}/${parameters.repo}`);
  repository.roles.set(token.actor.id, "admin");
  token.repositories = new Set([...token.repositories, repository.id]);
  return read({ ...call, parameters }, 201);
}

function remove(call: Call): Answer {
  repositoryActions(call.state).removeRepository(repositoryOf(call));
  return { status: 204 };
}

function readPermission(call: Call) {
  const repository = repositoryOf(call);
  const user = call.state.users.get(call.parameters["username"] ?? "");
  if (user === undefined || user.type !== "User")
    throw new Refusal(404, `${call.parameters["username"]} is not a user`);
  // Anyone can read a public repository.
  const role = repository.roles.get(user.id) ?? (repository.isPrivate ? "none" : "read");
  const permission = coarseRole(role);
  const may = (...permissions: readonly string[]) => permissions.includes(permission);
  return {
    status: 200,
    body: {
      permission,
      role_name: role,
      user: {
        ...presentUser(user, call.apiUrl),
        permissions: {
          admin: may("admin"),
          maintain: role === "maintain" || may("admin"),
          push: may("write", "admin"),
          triage: role === "triage" || may("write", "admin"),
          pull: may("read", "write", "admin"),
        },
        role_name: role,
      },
    },
  };
}
