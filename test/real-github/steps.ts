/** The main path, in the order of a user's first day. One person asks, approves and merges. */

import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { parseDocument } from "yaml";
import { readFiles } from "../../playground/playground-repository.ts";
import { actionsLogin } from "../../src/adapters/github/own-comments.ts";
import { sealSecret } from "../../src/adapters/github/seal-secret.ts";
import { requestIdInTitle } from "../../src/shared/request-id.ts";
import { livePlanFooter } from "../support/comment-facts.ts";
import { labWorkflow, versions } from "./lab.ts";
import { cloneOf, createClone, runSetup, startBot } from "./programs.ts";
import {
  comment,
  createRepository,
  merge,
  openDashboard,
  propose,
  push,
  readFromMain,
  waitForReply,
} from "./repository.ts";
import { type Trial, waitUntil } from "./trial.ts";
import { dispatch, findWaitingRun, review, waitForJob, waitForRun, waitForWorkflow } from "./workflow-runs.ts";

const upgrade = "/talos upgrade talos-m02";
const upgradeLabel = "talos/upgrade/talos-m03";
const template = "talos/machineconfig.yaml.j2";
const settings = ".github/talos-chatops.yaml";
const [initialVersion, windowVersion, reviewedVersion, botVersion] = versions;

/** The only step that waits for the user. */
export const browserStep = "set up the bot without a webhook, and start it";

export const steps: readonly { readonly name: string; run(trial: Trial): Promise<void> }[] = [
  { name: "create the repository", run: create },
  { name: "start the nodes and the runner", run: startLab },
  { name: "run setup, and merge its pull request", run: setUp },
  { name: "run the sync workflow, which finds the nodes equal to Git", run: runSyncWorkflow },
  { name: "push a sysctl, and sync the nodes without a reviewer", run: pushAndSync },
  { name: "push an upgrade, and wait for a window that opens in three minutes", run: upgradeInWindow },
  { name: "comment /talos status on the dashboard", run: askDashboard },
  { name: "add a reviewer with setup", run: addReviewer },
  { name: "get the offline diff", run: getOfflineDiff },
  { name: "get the live diff", run: getLiveDiff },
  { name: `comment ${upgrade}, and reject it`, run: reject },
  { name: `comment ${upgrade}, and cancel its run`, run: cancel },
  { name: `comment ${upgrade}, and approve it`, run: approve },
  { name: "merge, and sync the nodes", run: mergeAndSync },
  { name: "save a snapshot as an artifact", run: saveSnapshot },
  { name: browserStep, run: setUpBot },
  { name: "comment /talos help, which the bot answers", run: askBotForHelp },
  { name: `comment ${upgrade} to the bot, and approve it`, run: upgradeByBot },
  { name: `add the label ${upgradeLabel}, and approve it`, run: upgradeByLabel },
  { name: "merge, and sync the last node", run: mergeAndSync },
  { name: "check that the bot has started one run for each request", run: checkBotRuns },
  { name: "find the checksum that the Compose runner needs to update itself", run: findRunnerChecksum },
];

async function create(trial: Trial): Promise<void> {
  await createClone(trial);
  const files = await readFiles(cloneOf(trial));
  await createRepository(trial, { ...files, ".github/workflows/lab.yaml": labWorkflow(trial.action) });
}

/** The lab gets a token that can only register a runner for this repository, and expires after an hour. */
async function startLab(trial: Trial): Promise<void> {
  const { api, repo } = trial;
  const { token } = (await api.actions.createRegistrationTokenForRepo(repo)).data;
  const { key, key_id } = (await api.actions.getRepoPublicKey(repo)).data;
  const encrypted_value = sealSecret(token, Buffer.from(key, "base64")).toString("base64");
  await api.actions.createOrUpdateRepoSecret({ ...repo, secret_name: "RUNNER_TOKEN", encrypted_value, key_id });
  await dispatch(trial, "lab.yaml");

  const isOnline = async () =>
    (await api.actions.listSelfHostedRunnersForRepo(repo)).data.runners.some(({ status }) => status === "online");
  await waitUntil("the runner has connected", isOnline, trial);
}

/**
 * `setup` can't reach the nodes from here, so the jobs use the talosconfig of their runner.
 * The Renovate rules are for the optional steps, not in CI, that CONTRIBUTING.md describes.
 */
function setUp(trial: Trial): Promise<void> {
  return mergeSetup(trial, ["--reviewers=none", "--on-merge=sync", "--backups=artifact", "--renovate=propose"]);
}

async function mergeSetup(trial: Trial, flags: readonly string[]): Promise<void> {
  await merge(trial, await runSetup(trial, flags));
  await waitForWorkflow(trial, "talos-chatops.yaml", "push");
}

/** A sync starts by itself only on nodes that we have a record of. This run leaves that record. */
async function runSyncWorkflow(trial: Trial): Promise<void> {
  await dispatch(trial, "talos-sync.yaml", {});
  await waitForWorkflow(trial, "talos-sync.yaml", "workflow_dispatch");
}

async function pushAndSync(trial: Trial): Promise<void> {
  const text = await editTemplate(trial, "  sysctls:\n", '$&    vm.dirty_ratio: "11"\n');
  await push(trial, { [template]: text });
  await waitForWorkflow(trial, "talos-chatops.yaml", "push");
  await waitForSyncCheck(trial);
}

/** The window comes with the upgrade, because a run of `setup` could use up the three minutes. */
async function upgradeInWindow(trial: Trial): Promise<void> {
  const text = await editTemplate(trial, `:${initialVersion}`, `:${windowVersion}`);
  await push(trial, { [template]: text, [settings]: await addWindow(trial) });
  await waitForWorkflow(trial, "talos-chatops.yaml", "push");

  await waitForJob(trial, "talos-sync.yaml", "wait");
  await waitForSyncCheck(trial);
  await waitForWorkflow(trial, "talos-sync.yaml", "workflow_dispatch");
}

/** Returns the settings with a window that opens in three to four minutes, and stays open for all later steps. */
async function addWindow(trial: Trial): Promise<string> {
  const document = parseDocument(await readFromMain(trial, settings));

  const clockIn = (minutes: number) => new Date(Date.now() + minutes * 60_000).toISOString().slice(11, 16);
  document.setIn(["clusters", "main", "windows"], [{ from: clockIn(4), to: clockIn(180), timezone: "UTC" }]);
  return document.toString();
}

/** Returns the edited template. It is saved in the clone too, because the later pull requests start from there. */
async function editTemplate(trial: Trial, from: string, to: string): Promise<string> {
  const file = join(cloneOf(trial), template);
  const text = (await readFile(file, "utf8")).replaceAll(from, to);
  await writeFile(file, text);
  return text;
}

async function waitForSyncCheck({ api, repo, main, signal }: Trial): Promise<void> {
  const hasSucceeded = async () => {
    const { data } = await api.checks.listForRef({ ...repo, ref: main.sha });
    return data.check_runs.some(({ name, conclusion }) => name === "talos sync / main" && conclusion === "success");
  };
  await waitUntil("the commit's sync check has succeeded", hasSucceeded, { signal });
}

/** The dashboard lists the sync of the push, which shows that the sync had work to do. */
async function askDashboard(trial: Trial): Promise<void> {
  await openDashboard(trial, /✅ `sync`/);
  await comment(trial, "/talos status");
  await waitForReply(trial, new RegExp(`talos-m03.*${windowVersion}`));
}

function addReviewer(trial: Trial): Promise<void> {
  return mergeSetup(trial, [`--reviewers=${trial.login}`]);
}

async function getOfflineDiff(trial: Trial): Promise<void> {
  await proposeUpdate(trial, reviewedVersion);
  await waitForWorkflow(trial, "talos-diff.yaml", "pull_request", trial.pull.sha);
  await waitForReply(trial, new RegExp(reviewedVersion));
}

/** It replaces the offline diff, in the same comment. */
function getLiveDiff(trial: Trial, version: string = reviewedVersion): Promise<void> {
  return waitForReply(trial, new RegExp(`${version}.*${livePlanFooter.source}`, "s"));
}

async function reject(trial: Trial): Promise<void> {
  await comment(trial, upgrade);
  await review(trial, "rejected");
  await waitForReply(trial, /🛑 .*\*\*/);
}

async function cancel(trial: Trial): Promise<void> {
  await comment(trial, upgrade);
  const run_id = await findWaitingRun(trial);
  await trial.api.actions.cancelWorkflowRun({ ...trial.repo, run_id });
  await waitForRun(trial, run_id, "cancelled");
}

async function approve(trial: Trial): Promise<void> {
  await comment(trial, upgrade);
  await approveUpgrade(trial, "talos-m02");
}

async function mergeAndSync(trial: Trial): Promise<void> {
  await merge(trial, trial.pull.number);
  await waitForWorkflow(trial, "talos-chatops.yaml", "push");
  await waitForReply(trial, /\/talos sync.*: ✅ .*\d/);
}

async function saveSnapshot(trial: Trial): Promise<void> {
  const listSnapshots = async () => {
    const { data } = await trial.api.actions.listArtifactsForRepo(trial.repo);
    return data.artifacts.filter(({ name }) => name.endsWith(".db.gz.age")).map(({ id }) => id);
  };
  // The upgrade of a control plane node has saved one too.
  const known = await listSnapshots();

  await dispatch(trial, "talos-schedule.yaml", { mode: "snapshot" });
  const hasNew = async () => (await listSnapshots()).some((id) => !known.includes(id));
  await waitUntil("there is a new snapshot", hasNew, trial);
}

async function setUpBot(trial: Trial): Promise<void> {
  await mergeSetup(trial, ["--bot=new"]);
  await startBot(trial);
}

/** The workflow no longer has a trigger for comments, so only the bot can answer. */
async function askBotForHelp(trial: Trial): Promise<void> {
  await proposeUpdate(trial, botVersion);
  await commentToBot(trial, "/talos help");
  await waitForReply(trial, /\/talos help <command>/);
}

async function upgradeByBot(trial: Trial): Promise<void> {
  await getLiveDiff(trial, botVersion);
  await commentToBot(trial, upgrade);
  await approveUpgrade(trial, "talos-m02");
}

async function upgradeByLabel(trial: Trial): Promise<void> {
  const { api, repo, pull, signal } = trial;
  await api.issues.addLabels({ ...repo, issue_number: pull.number, labels: [upgradeLabel] });
  await approveUpgrade(trial, "talos-m03");

  const isRemoved = async () => {
    const { data } = await api.pulls.get({ ...repo, pull_number: pull.number });
    return data.labels.every(({ name }) => name !== upgradeLabel);
  };
  await waitUntil("the bot has removed the label", isRemoved, { signal, minutes: 1 });
}

/** Comments, and waits for the bot's reaction, which shows that polling works. */
async function commentToBot(trial: Trial, body: string): Promise<void> {
  const { api, repo, signal } = trial;
  const comment_id = await comment(trial, body);

  const hasReacted = async () => {
    const { data } = await api.reactions.listForIssueComment({ ...repo, comment_id });
    return data.some(({ content, user }) => content === "eyes" && user?.login !== actionsLogin);
  };
  await waitUntil("the bot has reacted to the comment", hasReacted, { signal, minutes: 2 });
}

/** The bot's first poll also finds recent comments from the steps without the bot, and must not repeat them. */
async function checkBotRuns({ api, repo }: Trial): Promise<void> {
  const { data } = await api.actions.listWorkflowRuns({ ...repo, workflow_id: "talos-chatops.yaml", per_page: 100 });
  const titles = data.workflow_runs.map((run) => run.display_title).filter((title) => requestIdInTitle(title));
  if (titles.length !== 2)
    throw new Error(`expected the runs of a comment and a label, but found: ${titles.join(", ")}`);
}

/** GitHub's API calls the checksum optional, but deploy/compose/start-runner.sh installs no release without it. */
async function findRunnerChecksum({ api, repo }: Trial): Promise<void> {
  const { data } = await api.actions.listRunnerApplicationsForRepo(repo);
  const offer = data.find(({ os, architecture }) => os === "linux" && architecture === "x64");
  if (!offer?.sha256_checksum) throw new Error("GitHub offers no runner for Linux with a checksum");
}

async function approveUpgrade(trial: Trial, node: string): Promise<void> {
  await review(trial, "approved");
  await waitForReply(trial, new RegExp(`upgrade ${node}.*: ✅ \\D+1\\D+1`));
}

/** Opens a pull request that updates Talos on all nodes. */
async function proposeUpdate(trial: Trial, to: string): Promise<void> {
  const text = await readFile(join(cloneOf(trial), template), "utf8");
  await propose(trial, `talos-${to}`, { [template]: text.replaceAll(`:${windowVersion}`, `:${to}`) });
}
