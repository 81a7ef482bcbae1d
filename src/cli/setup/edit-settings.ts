/** Asks for the features, and writes them into the settings. Comments and other keys stay. */
import { type Document, parseDocument } from "yaml";
import { readEnvironment } from "../../adapters/github/environment.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { hasBackups } from "../doctor/check-settings.ts";
import type { CommandCall } from "../terminal/command.ts";
import { chooseBackups, chooseOnMerge, currentMode, type Mode } from "./choose.ts";
import { type BotPlan, planBot } from "./plan-bot.ts";
import type { SetupLayout } from "./plan-settings.ts";
import type { SetupState } from "./setup-state.ts";
import { prepareSnapshotKey, type SnapshotKey } from "./snapshot-key.ts";

interface EditedSettings {
  readonly text: string;
  /** Set if the settings name a new recipient. */
  readonly snapshotKey?: SnapshotKey;
  readonly bot?: BotPlan;
}

interface Editing {
  readonly call: CommandCall;
  readonly state: SetupState;
  readonly clusters: readonly Cluster[];
  readonly document: Document;
}

/** Returns the settings for the mode. If nothing changes, the text keeps its formatting. */
export async function editSettings(
  call: CommandCall,
  state: SetupState,
  { text, clusters }: SetupLayout,
  mode: Mode,
): Promise<EditedSettings> {
  if (mode === "diff") return { text };

  const document = parseDocument(text);
  const format = () => document.toString({ lineWidth: 0, nullStr: "" });
  const before = format();
  const editing = { call, state, clusters, document };

  await editOnMerge(editing);
  const snapshotKey = await editSnapshots(editing);
  const bot = await editBot(editing);
  for (const cluster of clusters) await editApprovals(cluster, mode, editing);

  return { text: format() === before ? text : format(), snapshotKey, bot };
}

/** Sets what a merge does. Clusters that differ keep their values, unless the flag is given. */
async function editOnMerge({ call, clusters, document }: Editing): Promise<void> {
  const [current = "plan", other] = new Set(clusters.map(({ onMerge }) => onMerge));
  if (other !== undefined && call.options.text("onMerge") === undefined) return;

  const chosen = await chooseOnMerge(call, current);
  for (const { name, onMerge } of clusters) if (onMerge !== chosen) setKey(document, [name, "onMerge"], chosen);
}

/** Offers backups to clusters without any. Returns a key if snapshots need a recipient. */
async function editSnapshots({ call, state, clusters, document }: Editing): Promise<SnapshotKey | undefined> {
  const lacking = clusters.filter((cluster) => !hasBackups(cluster));
  const preset = currentMode(state, clusters) === "diff" ? "artifact" : "none";
  const place = lacking.length > 0 ? await chooseBackups(call, preset) : "none";
  const added = place === "none" ? [] : lacking;
  for (const { name, snapshots } of added) {
    if (place === "artifact") setKey(document, [name, "snapshots", "artifact"], true);
    else setKey(document, [name, "snapshots", "s3"], bucketAt(place));
    if (snapshots.keep === undefined) setKey(document, [name, "snapshots", "keep"], { last: 7 });
  }

  // In a public repository, even the temporary snapshot before a reboot must be encrypted.
  const encrypted = state.remote?.branch.isPublic === false ? added : clusters;
  const keyless = encrypted.filter(({ snapshots }) => snapshots.recipients.length === 0);
  if (keyless.length === 0) return undefined;

  const key = await prepareSnapshotKey(call, state);
  for (const { name } of keyless) setKey(document, [name, "snapshots", "recipients"], [key.recipient]);
  return key;
}

/** AWS refuses requests that are signed for another region than the one in its host name. */
function bucketAt(url: string) {
  return { url, region: /\bs3\.([a-z0-9-]+)\.amazonaws\.com/.exec(url)?.[1] };
}

async function editBot({ call, state, document }: Editing): Promise<BotPlan> {
  const bot = await planBot(call, state, Number(document.getIn(["bot", "appId"])) || undefined);

  if (bot.appId === undefined) document.delete("bot");
  else document.setIn(["bot", "appId"], bot.appId);
  return bot;
}

async function editApprovals(cluster: Cluster, mode: Mode, editing: Editing): Promise<void> {
  const { state, clusters, document } = editing;
  const { name, approvals, environment } = cluster;
  const isNewMode = mode !== currentMode(state, clusters);
  if (mode === "solo" && isNewMode) setKey(document, [name, "approvals"], { change: "none", destroy: "cli" });
  if (mode === "solo" || (approvals.change === "none" && !isNewMode)) return;

  const method = await findApprovalMethod(cluster, editing);
  const keepsCli = approvals.destroy === "cli" && approvals.change !== "none";
  if (method !== approvals.change)
    setKey(document, [name, "approvals"], { change: method, destroy: keepsCli ? "cli" : method });
  if (method === "environment" && environment === undefined) setKey(document, [name, "environment"], `talos-${name}`);
}

/**
 * Chooses between approval in an environment and by comment.
 *
 * Most plans have no reviewers for private repositories. There the bot takes approvals, unless you name reviewers.
 */
async function findApprovalMethod({ approvals, environment }: Cluster, { call, state: { remote }, document }: Editing) {
  if (!document.has("bot") || call.options.text("reviewers") !== undefined) return "environment";
  if (approvals.change === "comment") return "comment";
  if (remote === undefined || remote.branch.isPublic) return "environment";
  if (environment === undefined) return "comment";

  const found = await readEnvironment(remote.github, environment, call);
  const hasNoReviewers = found.kind === "missing" || (found.kind === "found" && found.reviewers === 0);
  return hasNoReviewers ? "comment" : "environment";
}

function setKey(document: Document, path: readonly string[], value: unknown): void {
  document.setIn(["clusters", ...path], document.createNode(value, { flow: true }));
}
