import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  postMergeNotice
} from "./chunk-CXVPZFJG.mjs";
import {
  verifyRun
} from "./chunk-PCH6J7ON.mjs";
import {
  hasCheckRun,
  recordCheckRun
} from "./chunk-YCZVRTEH.mjs";
import {
  authorizeCommand,
  resolvePermissions
} from "./chunk-DYEVXMOF.mjs";
import {
  readBranchHead,
  readDefaultBranch
} from "./chunk-2N5CZWJR.mjs";
import {
  listOwnComments
} from "./chunk-PO7WIOW2.mjs";
import {
  connectPeople
} from "./chunk-XT6VOLEE.mjs";
import {
  readPullRequest
} from "./chunk-ZINHA4WC.mjs";
import {
  awaitApi,
  openApi
} from "./chunk-BB7ZNWSR.mjs";
import {
  pathOf,
  plainAt,
  readTopfFile
} from "./chunk-DQJSBZZ2.mjs";
import {
  valueFiles
} from "./chunk-7Y4X7OSY.mjs";
import {
  memoize
} from "./chunk-XBFSCTQ6.mjs";
import {
  require_node_path
} from "./chunk-AJEPGMKD.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/adapters/github/merges.ts
var maxPushesInRow = 30;
async function* listMerges(github, search, options) {
  const lists = search.paths.map((path) => listMergesOf(github, search, path, options));
  const next = await Promise.all(lists.map(async (list) => (await list.next()).value));
  const seen = /* @__PURE__ */ new Set();
  for (; ; ) {
    const [newest] = next.filter((merge) => merge !== void 0).sort((a, b) => b.at - a.at);
    if (newest === void 0) return;
    if (!seen.has(newest.number)) yield newest;
    seen.add(newest.number);
    const index = next.indexOf(newest);
    next[index] = (await lists[index]?.next())?.value;
  }
}
async function* listMergesOf(github, { sha: head, warn }, path, options) {
  const { rest, repo } = await openApi(github, options);
  let pushes = 0;
  for await (const { sha } of listCommits(github, head, path, options)) {
    if (pushes === maxPushesInRow)
      return void warn(
        `Older merges that changed ${path} start no sync: ${pushes} commits without a pull request follow them`
      );
    const call = rest.repos.listPullRequestsAssociatedWithCommit({ ...repo, commit_sha: sha });
    const { data } = await awaitApi(call, "find the commit's pull request", "pull-requests: read");
    const pull = data.find(
      ({ merged_at, base }) => merged_at && base.ref === base.repo.default_branch && base.repo.full_name.toLowerCase() === `${repo.owner}/${repo.repo}`.toLowerCase()
    );
    pushes = pull ? 0 : pushes + 1;
    if (pull?.merged_at) yield { number: pull.number, sha, at: Date.parse(pull.merged_at) };
  }
}
async function* listCommits(github, sha, path, options) {
  const { rest, repo } = await openApi(github, options);
  for (let page = 1; ; page++) {
    const call = rest.repos.listCommits({ ...repo, sha, ...path !== "." && { path }, page });
    const { data, headers } = await awaitApi(call, "list the default branch's commits", "contents: read");
    yield* data;
    if (!headers.link?.includes('rel="next"')) return;
  }
}

// src/on-merge/watched-paths.ts
var import_node_path = __toESM(require_node_path(), 1);

// src/cluster/repository-files.ts
function recordReads(files, used) {
  return {
    ...files,
    async read(path, options) {
      const text = await files.read(path, options);
      used.set(path, text);
      return text;
    }
  };
}

// src/on-merge/watched-paths.ts
async function watchedPaths({ config, nodes }, files, settingsPath) {
  const { base, patches, schematic, secretsBundle, topf, definitionFiles = [] } = config;
  const templates = [base, schematic, ...patches.map(({ path }) => path), ...nodes.map((node) => node.schematic)];
  const values = [config.variables, config.definitions, { ...config.generate }, ...nodes.map((node) => node.variables)];
  const paths = [
    // Templates can include any file in their folders.
    ...templates.map((file) => file && folderOf(file)),
    ...definitionFiles.map((file) => file.includes("{") ? folderOf(file) : file),
    ...values.flatMap((definitions) => [...valueFiles({ variables: {}, definitions })]),
    ...topf === void 0 ? [] : await namedByTopf(topf, files),
    ...[secretsBundle, settingsPath, ".minijinja.toml"]
  ].flatMap((path) => path === void 0 ? [] : import_node_path.posix.normalize(path));
  return [...new Set(paths.filter((path) => !paths.some((other) => path.startsWith(`${other}/`))))];
}
var folderOf = (pattern) => import_node_path.posix.dirname(pattern.replace(/[{*].*/, "any"));
async function namedByTopf(file, files) {
  const used = /* @__PURE__ */ new Map();
  const topf = await readTopfFile(file, recordReads(files, used));
  const schematics = [topf.root, ...topf.nodes].map((map) => plainAt(map, "schematicId")?.text.split("@")[1]);
  const named = [...["patchesDir", "secretsPath"].map((key) => plainAt(topf.root, key)?.text), ...schematics];
  return [...used.keys(), ...named.flatMap((text) => text === void 0 ? [] : pathOf(topf, { text }))];
}

// src/action/command/merge-history.ts
async function readBranch({ github, run, settingsAt, signal }) {
  const branch = await readDefaultBranch(github, { signal });
  verifyRun(run, branch);
  return { sha: branch.sha, settings: await settingsAt(branch.sha) };
}
function withMergeContext(branch, connector, work) {
  const files = branch.history.filesAt(branch.sha);
  return connector.withCluster(
    branch.cluster,
    files,
    ({ write: { lock }, ...ports }) => work({ ...branch, lock, ports })
  );
}
var checks = {
  succeeded: { conclusion: "success", title: "The nodes match the default branch" },
  asked: { conclusion: "neutral", title: "The merge didn't approve the sync" },
  failed: { conclusion: "failure", title: "The sync failed" },
  cancelled: { conclusion: "cancelled", title: "The sync was stopped" },
  superseded: { conclusion: "neutral", title: "Part of a later merge" }
};
function openMergeHistory(cluster, repository, publisher) {
  const { github, teams, filesAt, run, signal } = repository;
  const checkOf = ({ headSha }) => ({ name: `talos sync / ${cluster.name}`, sha: headSha });
  const listFrom = memoize((sha) => replayable(readMerges(sha, cluster, repository, publisher)));
  return {
    filesAt,
    list: (sha) => listFrom(sha)(),
    expectsSync: (merge) => expectsSync(merge, cluster, repository),
    hasOutcome: (merge) => hasCheckRun(github, checkOf(merge), { signal }),
    saveOutcome(merge, outcome) {
      const check = { ...checkOf(merge), ...checks[outcome], summary: `See the comments on #${merge.number}.` };
      return recordCheckRun(github, check, { signal: publisher.finalSignal() });
    },
    async readPlanComment({ number }) {
      const own = await listOwnComments(github, { number, key: `plan ${cluster.name}` }, { signal });
      if (own.length === 0) return void 0;
      const parts = own.toSorted((a, b) => a.part - b.part).map(({ body }) => body.slice(body.indexOf("-->") + 3));
      return { parts, updatedAt: Math.max(...own.map(({ updatedAt }) => Date.parse(updatedAt))) };
    },
    async readHead(number) {
      const pull = number === void 0 ? void 0 : await readPullRequest(github, number, { signal });
      if (pull && !pull.merged) return pull.open && !pull.fork ? pull.headSha : void 0;
      return readBranchHead(github, run.ref.replace("refs/heads/", ""), { signal });
    },
    async mayRun(person, command) {
      const rights = await resolvePermissions(cluster.permissions, person, connectPeople(github, { teams }), {
        signal
      });
      return authorizeCommand(command, cluster, rights).kind === "allowed";
    },
    notify: (pull, notice, plan) => postMergeNotice({ cluster, pull, notice, plan }, repository, publisher)
  };
}
async function* readMerges(sha, cluster, repository, { log }) {
  const { filesAt, github, settingsPath, signal } = repository;
  const paths = await watchedPaths(cluster, filesAt(sha), settingsPath);
  for await (const merge of listMerges(github, { sha, paths, warn: log.warn }, { signal })) {
    const { headSha, merged } = await readPullRequest(github, merge.number, { signal });
    if (merged) yield { ...merge, headSha, by: merged.by };
  }
}
async function expectsSync({ sha }, { name }, { settingsAt }) {
  try {
    return (await settingsAt(sha)).clusters.some((cluster) => cluster.name === name && cluster.onMerge !== "plan");
  } catch (error) {
    if (error instanceof UserError && error.code !== "github_failed") return false;
    throw error;
  }
}
function replayable(source) {
  const results = [];
  return async function* () {
    for (let index = 0; ; index++) {
      const next = results[index] ?? source.next();
      results[index] = next;
      const { done, value } = await next;
      if (done) return;
      yield value;
    }
  };
}

export {
  readBranch,
  withMergeContext,
  openMergeHistory
};
