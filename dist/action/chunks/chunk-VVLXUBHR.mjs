import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  authorizeCommand,
  resolvePermissions
} from "./chunk-DYEVXMOF.mjs";
import {
  headMoved,
  notAllowed
} from "./chunk-NA3SRWOT.mjs";
import {
  pullRequestTarget
} from "./chunk-3O5LBUEL.mjs";
import {
  chooseCluster
} from "./chunk-HDKDPZAP.mjs";
import {
  isAncestor,
  readDefaultBranch
} from "./chunk-2N5CZWJR.mjs";
import {
  connectPeople
} from "./chunk-XT6VOLEE.mjs";
import {
  readPullRequest
} from "./chunk-ZINHA4WC.mjs";
import {
  selectorsOf
} from "./chunk-YAPXMYYT.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";

// src/action/command/command-context.ts
function openCommand(event, repository, defaultCluster) {
  const { github, teams, signal } = repository;
  const people = connectPeople(github, { teams });
  const rights = /* @__PURE__ */ new Map();
  const target = once(() => resolveTarget(event, repository));
  const settings = once(async () => {
    const { sha, settingsSha, trusted } = await target();
    return repository.settingsAt(settingsSha, trusted ? sha : settingsSha);
  });
  return {
    event,
    repository,
    target,
    settings,
    rightsOf(person, cluster) {
      const key = `${person.id} ${cluster.name}`;
      const resolved = rights.get(key) ?? resolvePermissions(cluster.permissions, person, people, { signal });
      rights.set(key, resolved);
      return resolved;
    },
    async clusterOf(command) {
      const name = command.cluster ?? event.cluster ?? defaultCluster;
      const selectors = selectorsOf(command);
      const cluster = chooseCluster(await settings(), { ...name !== void 0 && { name }, selectors });
      const requested = event.request?.stored.record.cluster ?? cluster.name;
      if (requested === cluster.name) return cluster;
      throw new UserError(`Request not run: it is for ${requested}, not ${cluster.name}`, { code: "request_unknown" });
    }
  };
}
async function requirePermission(command, cluster, context) {
  if (command.name === "continue" && context.event.handOver) return;
  const decision = authorizeCommand(command, cluster, await context.rightsOf(context.event.author, cluster));
  if (decision.kind !== "allowed") throw notAllowed(command.name, cluster.name, decision.reason);
}
function replyPlace(context, topic, position) {
  const { pullRequest, id = `run-${context.repository.run.id}` } = context.event;
  if (pullRequest === void 0) return void 0;
  return { number: pullRequest, key: position === void 0 ? `${topic} ${id}` : `${topic} ${id} ${position}` };
}
function commandPlace(context, position) {
  return replyPlace(context, context.repository.run.attempt === "1" ? "request" : "rerun", position);
}
async function resolveTarget({ pullRequest, sha, plannedSha, request }, repository) {
  if (pullRequest === void 0) return defaultBranchTarget(plannedSha ?? sha, repository);
  const { github, signal } = repository;
  const pull = await readPullRequest(github, pullRequest, { signal });
  if (!pull.open && !pull.merged)
    throw new UserError(`Cannot plan #${pullRequest}: it is closed`, { code: "input_invalid" });
  if (sha !== void 0 && sha !== pull.headSha) throw headMoved(pullRequest);
  if (pull.merged) {
    if (request && Date.parse(request.stored.record.requestedAt) < Date.parse(pull.merged.at))
      throw headMoved(pullRequest);
    const target = await defaultBranchTarget(plannedSha, repository);
    return { ...target, pullRequest, isMerged: true, headRef: target.defaultBranch.name };
  }
  const defaultBranch = await readDefaultBranch(github, { signal });
  return { ...pullRequestTarget(pull, defaultBranch.sha, repository), defaultBranch, headRef: pull.headRef };
}
async function defaultBranchTarget(sha, { github, signal }) {
  const defaultBranch = await readDefaultBranch(github, { signal });
  const settingsSha = defaultBranch.sha;
  if (sha !== void 0 && !await isAncestor(github, { commit: sha, of: settingsSha }, { signal })) {
    throw new UserError(`Cannot use ${sha.slice(0, 12)}: it is not in the history of ${defaultBranch.name}`, {
      code: "ref_refused",
      hint: "Specify a commit on the default branch, or a pull request."
    });
  }
  return { sha: sha ?? settingsSha, settingsSha, defaultBranch, trusted: true, readBase: async () => void 0 };
}
function once(work) {
  let result;
  return () => {
    result ??= work();
    return result;
  };
}

export {
  openCommand,
  requirePermission,
  replyPlace,
  commandPlace,
  resolveTarget
};
