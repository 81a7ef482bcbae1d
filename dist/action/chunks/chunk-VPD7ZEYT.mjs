import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  realPace,
  temporaryFolder
} from "./chunk-UT2Q2BFY.mjs";
import {
  internalError
} from "./chunk-IVDTT4DL.mjs";
import {
  redactionFailed
} from "./chunk-JNLGE3O2.mjs";
import {
  getState,
  saveState
} from "./chunk-VJADHFKF.mjs";
import {
  renderProgress
} from "./chunk-KYUCEBGE.mjs";
import {
  progressEvents,
  replaceStatus
} from "./chunk-SN6B3RQF.mjs";
import {
  commandPlace
} from "./chunk-VVLXUBHR.mjs";
import {
  openLiveComment
} from "./chunk-YK3MDV67.mjs";
import {
  require_node_fs
} from "./chunk-A7HESRIH.mjs";
import {
  awaitApi,
  openApi
} from "./chunk-BB7ZNWSR.mjs";
import {
  require_node_path
} from "./chunk-AJEPGMKD.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/action/operate-phase/saved-state.ts
var import_node_fs = __toESM(require_node_fs(), 1);
var import_node_path = __toESM(require_node_path(), 1);
function saveHeld(held) {
  saveState("held", held);
}
function readSavedState() {
  const read = (name) => getState(name) === "" ? void 0 : JSON.parse(getState(name));
  return { held: read("held"), note: read("note") };
}
function saveProgress(progress) {
  const file = progressFile(progress.id);
  (0, import_node_fs.mkdirSync)(temporaryFolder(), { recursive: true, mode: 448 });
  (0, import_node_fs.writeFileSync)(`${file}.new`, JSON.stringify(progress), { mode: 384 });
  (0, import_node_fs.renameSync)(`${file}.new`, file);
}
function readProgress(operation) {
  try {
    return JSON.parse((0, import_node_fs.readFileSync)(progressFile(operation), "utf8"));
  } catch {
    return void 0;
  }
}
function removeProgress(operation) {
  (0, import_node_fs.rmSync)(progressFile(operation), { force: true });
}
function removePartialFiles() {
  const cwd = temporaryFolder();
  for (const name of (0, import_node_fs.globSync)("{,.}*.{part,new}", { cwd })) (0, import_node_fs.rmSync)((0, import_node_path.join)(cwd, name));
}
function progressFile(operation) {
  return (0, import_node_path.join)(temporaryFolder(), `progress-${operation.replace(/[^\w.-]/g, "_")}.json`);
}

// src/adapters/github/deployment.ts
var maxDescription = 140;
async function createDeployment(github, fields, options) {
  const { rest, repoWithoutRetry } = await openApi(github, options);
  const call = rest.repos.createDeployment({
    ...repoWithoutRetry,
    ref: fields.sha,
    task: "talos",
    environment: fields.environment,
    description: fields.description.slice(0, maxDescription),
    payload: { ...fields.payload },
    // This is only a record. It must not merge or wait for checks.
    auto_merge: false,
    required_contexts: [],
    transient_environment: false
  });
  const { data } = await awaitApi(call, "record the deployment", "deployments: write");
  if (!("id" in data)) throw new Error("GitHub merged instead of recording a deployment");
  return data.id;
}
async function setDeploymentStatus(github, id, status, options) {
  const { rest, repo } = await openApi(github, options);
  const call = rest.repos.createDeploymentStatus({
    ...repo,
    deployment_id: id,
    state: status.state,
    description: status.description.slice(0, maxDescription),
    ...status.logUrl !== void 0 && { log_url: status.logUrl },
    ...status.environmentUrl !== void 0 && { environment_url: status.environmentUrl },
    // Earlier deployments stay valid: they may be for other nodes.
    auto_inactive: false
  });
  await awaitApi(call, "update the deployment", "deployments: write");
}

// src/action/operate-phase/pace-updates.ts
function paceUpdates(write, options) {
  const { pace, intervalMs, refreshMs } = options;
  const finished = new AbortController();
  let current;
  let isNew = false;
  let writing;
  const keepWriting = async () => {
    let writtenAt = Number.NEGATIVE_INFINITY;
    while (!finished.signal.aborted && current !== void 0) {
      if (isNew || pace.now() - writtenAt >= refreshMs) {
        isNew = false;
        writtenAt = pace.now();
        await write(current());
      }
      await pace.sleep(intervalMs, finished.signal).catch(() => void 0);
    }
  };
  return {
    update(text) {
      current = text;
      isNew = true;
      writing ??= keepWriting();
    },
    async finish(text) {
      finished.abort();
      await writing;
      await write(text);
    }
  };
}

// src/action/operate-phase/show-progress.ts
var pacing = { intervalMs: 5e3, refreshMs: 3e4, pace: realPace };
function showProgress(verified, holder, publisher) {
  const { links, log, redactor } = publisher;
  const { context, operation } = verified;
  const approvedBy = verified.approvedBy.map((login) => redactor.text(login));
  const planKey = verified.command.name === "continue" ? void 0 : commandPlace(context, operation.number)?.key;
  const held = {
    cluster: operation.cluster,
    identity: holder.identity,
    pullRequest: context.event.pullRequest,
    planKey
  };
  const comment = openProgressComment(held, publisher);
  const render = (progress, extras, planRedactor) => {
    const text = renderProgress(progress, { ...links, now: Date.now(), approvedBy, ...extras });
    return publisher.isClean([text], planRedactor) ? text : redactionFailed;
  };
  let latest;
  let deployment;
  const finish = async (progress, extras, planRedactor) => {
    const { id, state, command } = progress;
    const text = render(progress, extras, planRedactor);
    const commentUrl = await comment.finish(id, text);
    await updateDeployment(
      await deployment,
      { state, description: `${state}: /talos ${command}`, commentUrl },
      publisher
    );
    saveHeld(void 0);
    removeProgress(id);
    return text;
  };
  saveHeld(held);
  return {
    finish,
    url: comment.url,
    update(progress) {
      for (const event of progressEvents(latest, progress)) log.info(event);
      saveProgress(progress);
      if (latest === void 0) saveHeld({ ...held, operation: progress.id });
      latest = progress;
      if (hasSteps(progress)) deployment ??= startDeployment(progress, operation, held, publisher);
      comment.update(progress.id, () => render(progress));
    },
    async fail(error, state) {
      if (latest === void 0) return void saveHeld(void 0);
      const failed = { ...latest, state, endedAt: Date.now(), reason: describeError(error, redactor) };
      await finish(latest.state === "running" ? failed : latest);
      return latest.state === "running" ? state : latest.state;
    }
  };
}
function openProgressComment({ pullRequest: number, planKey }, { post, finalSignal }) {
  let live;
  let updates;
  const write = (id, text) => post(async (github, waiting) => {
    if (number === void 0) return;
    live ??= openLiveComment(github, { number, key: `operation ${id}` }, planKey);
    await live.write((found) => replaceStatus(found, text), waiting);
  }, finalSignal());
  return {
    url: () => live?.url,
    update(id, render) {
      updates ??= paceUpdates((text) => write(id, text), pacing);
      updates.update(render);
    },
    /** @returns the comment's URL */
    async finish(id, text) {
      await (updates ? updates.finish(text) : write(id, text));
      return live?.url;
    }
  };
}
function hasSteps({ steps, nodes }) {
  return steps.length > 0 || nodes.some((node) => node.steps.length > 0);
}
async function startDeployment(progress, planned, held, publisher) {
  const { id: operation, cluster, command, revision: sha } = progress;
  const { environment, digest } = planned;
  if (environment === "") return void 0;
  const description = `/talos ${command}`;
  const content = { sha, environment, description, payload: { operation, command, cluster, digest } };
  const signal = publisher.finalSignal();
  const deployment = await publisher.post((github) => createDeployment(github, content, { signal }));
  saveHeld({ ...held, operation, deployment });
  await updateDeployment(deployment, { state: "running", description }, publisher);
  return deployment;
}
var deploymentStates = {
  running: "in_progress",
  succeeded: "success",
  failed: "failure",
  refused: "inactive",
  cancelled: "failure",
  // The next run creates its own deployment.
  paused: "inactive",
  "handed-over": "inactive"
};
async function updateDeployment(id, { state, description, commentUrl }, { finalSignal, links, post }) {
  if (id === void 0) return;
  const urls = { logUrl: links.runUrl, ...commentUrl && { environmentUrl: commentUrl } };
  const status = { state: deploymentStates[state], description, ...urls };
  await post((github, waiting) => setDeploymentStatus(github, id, status, waiting), finalSignal());
}
function describeError(error, redactor) {
  const safe = redactor.error(error);
  if (safe.kind !== "user") return { code: redactor.text("bug"), message: redactor.text(internalError) };
  return { code: redactor.text(safe.code), message: safe.message, ...safe.hint !== void 0 && { hint: safe.hint } };
}

export {
  readSavedState,
  readProgress,
  removeProgress,
  removePartialFiles,
  showProgress,
  openProgressComment,
  updateDeployment
};
