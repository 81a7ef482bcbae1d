/** Asks the setup questions and writes the answers into the settings, preserving comments and other keys. */

import { type Document, isSeq, parseDocument } from "yaml";
import { rulesetName } from "../../adapters/github/branch-rules.ts";
import { readEnvironmentRules } from "../../adapters/github/environment.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { hasBackups } from "../../desired/cluster/runner-needs.ts";
import type { CommandCall } from "../terminal/command.ts";
import { minRetentionDays, retentionDaysWithinQuota } from "./artifact-quota.ts";
import {
  type Approvers,
  chooseApprovers,
  chooseBackups,
  chooseDowntime,
  chooseNotificationService,
  chooseOnMerge,
  chooseWindows,
  currentUserAlias,
  type Dialog,
  hasFlag,
  hasRunner,
} from "./choose.ts";
import { findContext } from "./find-context.ts";
import { type BotPlan, planBot } from "./plan-bot.ts";
import type { SetupLayout } from "./plan-settings.ts";
import { readReceipt } from "./receipt.ts";
import type { SetupState } from "./setup-state.ts";
import { prepareSnapshotKey, type SnapshotKey } from "./snapshot-key.ts";

export interface EditedSettings {
  readonly text: string;
  /** The chosen reviewers, by the name of the cluster. */
  readonly reviewers: ReadonlyMap<string, readonly string[]>;
  /** The backup encryption key, if a recipient was added to the settings. */
  readonly snapshotKey?: SnapshotKey;
  readonly bot?: BotPlan;
}

interface Editing extends Dialog {
  readonly clusters: readonly Cluster[];
  readonly document: Document;
}

/** Asks the questions and returns the edited settings. If nothing changes, the text keeps its formatting. */
export async function editSettings(
  call: CommandCall,
  state: SetupState,
  { text, clusters, nodes }: SetupLayout,
): Promise<EditedSettings> {
  const document = parseDocument(text);
  const format = () => document.toString({ lineWidth: 0, nullStr: "" });
  const before = format();
  const editing = { call, state, clusters, document };

  const reviewers = new Map<string, readonly string[]>();
  for (const cluster of clusters) {
    const approvers = await chooseApprovers(editing, cluster.name, await findApprovers(cluster, editing));
    editApprovals(cluster, approvers, document);
    if (approvers.kind === "reviewers") reviewers.set(cluster.name, approvers.names);
  }
  await editContexts(editing);
  // `editWindows` and `editDowntime` read the new `onMerge` from `document`. `clusters` keeps the old settings.
  await editOnMerge(editing);
  await editWindows(editing);
  await editDowntime(editing, nodes);
  const snapshotKey = await editSnapshots(editing);
  await editNotifications(editing);
  const bot = await editBot(editing);

  return { text: format() === before ? text : format(), reviewers, snapshotKey, bot };
}

/** Returns a cluster's current approvers as the default answer: `none`, `comment`, `me` or a list of reviewers. */
async function findApprovers({ name, approvals, environment }: Cluster, { call, state, document }: Editing) {
  if (approvals.change !== "environment") return approvals.change;

  // Until the first pull request is merged, the settings don't name the environment that `setup` has created.
  const environmentName = environment ?? environmentFor(name);
  const found = state.remote && (await readEnvironmentRules(state.remote.github, environmentName, call));
  if (found?.kind === "found" && found.value.reviewers.length > 0) return found.value.reviewers.join();

  // "environment" is also the default. It counts as a choice only if it is already in use, or written in the settings.
  const isChosen = hasRunner(state) || document.hasIn(["clusters", name, "approvals"]);
  if (isChosen) return currentUserAlias;

  // Only explicit answers are saved. If any cluster has a saved answer, the other clusters kept the default.
  if ([...state.answers.keys()].some((key) => key.startsWith("reviewers "))) return "none";

  // Before the merge, infer `comment` from the ruleset: no other answer creates a ruleset without reviewers.
  const receipt = (state.remote && (await readReceipt(call, state.remote))) ?? [];
  return receipt.includes(`ruleset ${rulesetName}`) ? "comment" : "none";
}

function editApprovals({ name, approvals, environment }: Cluster, { kind }: Approvers, document: Document): void {
  const change = kind === "reviewers" ? "environment" : kind;
  if (change !== approvals.change) {
    // `destroy` can't be `none`, so `cli` stands in for it. With any other `change`, `cli` was the user's own choice.
    const userChoseCli = approvals.destroy === "cli" && approvals.change !== "none";
    setKey(document, [name, "approvals"], { change, destroy: change === "none" || userChoseCli ? "cli" : change });
  }
  if (change === "environment" && environment === undefined)
    setKey(document, [name, "environment"], environmentFor(name));
}

const environmentFor = (cluster: string) => `talos-${cluster}`;

/**
 * Sets each cluster's talosconfig context if there are several clusters, because they share the TALOSCONFIG secret.
 *
 * Skipped if the workflows already reach the nodes, because they may work without contexts.
 */
async function editContexts({ call, state, clusters, document }: Editing): Promise<void> {
  if (clusters.length <= 1 || hasRunner(state)) return;

  for (const cluster of clusters.filter(({ context }) => context === undefined)) {
    const context = await findContext(cluster, clusters, call);
    if (context !== undefined) setKey(document, [cluster.name, "context"], context);
  }
}

/** Sets `onMerge` for all clusters. If the clusters have different values, only `--on-merge` changes them. */
async function editOnMerge({ call, state, clusters, document }: Editing): Promise<void> {
  const [current = "plan", differentMode] = new Set(clusters.map(({ onMerge }) => onMerge));
  if (differentMode !== undefined && !hasFlag("on-merge", { call, state })) return;

  const chosen = await chooseOnMerge({ call, state }, state.defaultBranch, current);
  for (const { name, onMerge } of clusters) if (onMerge !== chosen) setKey(document, [name, "onMerge"], chosen);
}

/** Lists the clusters that a question applies to: all if its flag was passed, and otherwise the undecided ones. */
function clustersFor(flag: string, editing: Editing, isUndecided: (cluster: Cluster) => boolean) {
  return hasFlag(flag, editing) ? editing.clusters : editing.clusters.filter(isUndecided);
}

function syncsUnattended({ name }: Cluster, document: Document): boolean {
  return document.getIn(["clusters", name, "onMerge"]) === "sync";
}

async function editWindows(editing: Editing): Promise<void> {
  const { document } = editing;
  const affected = clustersFor("window", editing, (one) => syncsUnattended(one, document) && one.windows.length === 0);
  if (affected.length === 0) return;

  const chosen = await chooseWindows(editing);
  for (const { name } of affected) {
    if (chosen.length === 0) document.deleteIn(["clusters", name, "windows"]);
    else setKey(document, [name, "windows"], chosen);
  }
}

async function editDowntime(editing: Editing, nodes: SetupLayout["nodes"]): Promise<void> {
  const { document } = editing;
  const affected = clustersFor("downtime", editing, (one) => syncsUnattended(one, document) && !one.acceptDowntime);

  for (const { name, acceptDowntime = false } of affected) {
    if (nodes.get(name)?.filter(({ node }) => node.role === "controlplane").length !== 1) continue;

    const chosen = await chooseDowntime(editing, name);
    if (chosen !== acceptDowntime) setKey(document, [name, "acceptDowntime"], chosen);
  }
}

/** Adds the chosen notification target, and keeps the existing targets. */
async function editNotifications(editing: Editing): Promise<void> {
  const { document } = editing;
  const affected = clustersFor("phone", editing, ({ notifications = [] }) => notifications.length === 0);
  const type = affected.length > 0 ? await chooseNotificationService(editing) : "none";
  if (type === "none") return;

  for (const { name } of affected) {
    const targets: readonly { type: string }[] = document.toJS().clusters[name].notifications ?? [];
    if (targets.some((target) => target.type === type)) continue;

    const written = document.getIn(["clusters", name, "notifications"]);
    if (isSeq(written)) written.add(document.createNode({ type }));
    else setKey(document, [name, "notifications"], [...targets, { type }]);
  }
}

const defaultRetentionDays = 7;

/** Configures backups for the clusters that have none. Returns the encryption key if a recipient was added. */
async function editSnapshots({ call, state, clusters, document }: Editing): Promise<SnapshotKey | undefined> {
  const withoutBackups = clusters.filter((cluster) => !hasBackups(cluster));
  // Without a token, the visibility is unknown, and the restrictions of both cases apply.
  const mayBePrivate = state.remote?.branch.isPublic !== true;
  const mayBePublic = state.remote?.branch.isPublic !== false;

  // Only private repositories have an artifact quota. Backups are only the default in the first setup with a runner.
  const withArtifacts = clusters.filter(({ snapshots }) => snapshots.artifact);
  const artifactDays = mayBePrivate
    ? retentionDaysWithinQuota(withoutBackups.length + withArtifacts.length)
    : defaultRetentionDays;
  const artifactsFit = artifactDays !== undefined;
  const defaultAnswer = !hasRunner(state) && artifactsFit ? "artifact" : "none";
  const storage = withoutBackups.length > 0 ? await chooseBackups({ call, state }, defaultAnswer) : "none";
  const retentionDays = storage === "artifact" ? (artifactDays ?? minRetentionDays) : defaultRetentionDays;

  const withNewBackups = storage === "none" ? [] : withoutBackups;
  for (const { name, snapshots } of withNewBackups) {
    if (storage === "artifact") setKey(document, [name, "snapshots", "artifact"], true);
    else setKey(document, [name, "snapshots", "s3"], bucketAt(storage));
    if (snapshots.keep === undefined) setKey(document, [name, "snapshots", "keep"], { last: retentionDays });
  }

  // In a public repository, even the temporary snapshot before a reboot must be encrypted.
  const encrypted = mayBePublic ? clusters : withNewBackups;
  const keyless = encrypted.filter(({ snapshots }) => snapshots.recipients.length === 0);
  if (keyless.length === 0) return undefined;

  const key = await prepareSnapshotKey(call, state);
  for (const { name } of keyless) setKey(document, [name, "snapshots", "recipients"], [key.recipient]);
  return key;
}

/** Returns the `s3` setting for a URL. AWS rejects requests unless they are signed for the region in the host name. */
function bucketAt(url: string) {
  return { url, region: /\bs3\.([a-z0-9-]+)\.amazonaws\.com/.exec(url)?.[1] };
}

async function editBot({ call, state, document }: Editing): Promise<BotPlan> {
  const current = Number(document.getIn(["bot", "appId"])) || undefined;
  const bot = await planBot(call, state, current);

  if (bot.appId === undefined) document.delete("bot");
  else document.setIn(["bot", "appId"], bot.appId);
  return bot;
}

function setKey(document: Document, path: readonly string[], value: unknown): void {
  document.setIn(["clusters", ...path], document.createNode(value, { flow: true }));
}
