/** Tells a visitor what is happening, and what to try next. */
import type { PageGuide } from "../page/page-model.ts";
import { badFlag, upgradeCommand } from "./accidents.ts";
import { clusterName } from "./rename-cluster.ts";
import type { Scene } from "./scene.ts";

export interface Suggestion extends PageGuide {
  /** What the button does. Returns the command to comment, if there is one. */
  readonly act?: () => string | undefined;
}

const historyCommand = "/talos history talos-m02";
const upgrade = { button: "Upgrade talos-m02", act: () => upgradeCommand };

export function suggestNext(scene: Scene): Suggestion {
  const { accident, repository } = scene;
  const runs = [...repository.runs.values()];
  const open = [...runs, ...repository.checkRuns.values()].filter(({ status }) => status !== "completed");
  const scenario = scene.hasBadFlag ? badFlag : accident;
  const story = scenario && { title: scenario.title, text: scenario.story };
  if (open.some(({ status }) => status === "waiting")) {
    return {
      title: "Waiting for approval",
      text: "Nothing changes until bob approves the plan in the comment.",
      ...story,
    };
  }
  if (open.length > 0 || (runs.length === 0 && accident)) {
    return { title: "A runner is working", text: "Watch the nodes and the comment.", ...story };
  }
  if (scene.isEmpty) return suggestBootstrap(scene);
  if (scene.hasBadFlag) return suggestBadFlag(scene);
  if (scene.hasWorkers && !scene.issue.pull?.merge) return suggestWorkers(scene);
  if (!accident || !story || isUpgraded(scene)) return suggestChange(scene);
  const hasHappened = runs.some(({ reviews }) => reviews.some(({ state }) => state === "approved"));
  return { ...story, ...(hasHappened ? { button: accident.repairLabel, act: () => accident.repair(scene) } : upgrade) };
}

function suggestBootstrap({ jobs }: Scene): Suggestion {
  if (jobs.stage("flux").state === "done") {
    const text = "Talos, etcd, Kubernetes and the first apps are running.";
    return { title: "The cluster is built", text, button: "Show its status", act: () => "/talos status" };
  }
  return {
    title: "Three empty machines",
    text: "One command installs Talos, starts etcd and deploys the first apps.",
    button: "Bootstrap the cluster",
    act: () => `/talos bootstrap --confirm ${clusterName}`,
  };
}

function suggestWorkers({ cluster }: Scene): Suggestion {
  if (cluster.nodes.every(({ machine }) => machine.version === "v1.11.5")) {
    return { title: "All workers are upgraded", text: "Merge to apply the config change in batches too." };
  }
  return {
    title: "Workers in three zones",
    text: "They are one version behind. One worker goes first, then the batches grow. Only the workers of one zone are down at a time.",
    button: "Upgrade the workers",
    act: () => "/talos upgrade all",
  };
}

function suggestBadFlag({ cluster, issue, jobs, merge }: Scene): Suggestion {
  if (!issue.pull?.merge) {
    return {
      title: badFlag.title,
      text: badFlag.story,
      button: "Merge the bad flag as bob",
      // Only a reviewer's merge is an approval.
      act: () => void merge("bob"),
    };
  }

  const reverted = cluster.nodes.find(({ name }) =>
    jobs.stepsOf(name).some((step) => step.name === "revert" && step.state === "done"),
  );
  return {
    title: reverted ? `${reverted.name} has its previous config again` : "Merged",
    text: "The comments show where the sync stopped, and why.",
    button: "Check the cluster's health",
    act: () => "/talos health",
  };
}

function suggestChange(scene: Scene): Suggestion {
  if (scene.issue.pull?.merge) {
    const text = "A merge syncs the cluster with the default branch. A new diff shows if anything is left.";
    return { title: "Merged", text, button: "Compare Git and the nodes", act: () => "/talos diff" };
  }
  if (scene.hasConfigChange) {
    return {
      title: "A config change",
      text: "The plan shows what changes on the live nodes. bob is a reviewer, so his merge approves the plan.",
      button: "Merge as bob",
      act: () => void scene.merge("bob"),
    };
  }
  if (isUpgraded(scene) && scene.accident && !scene.issue.comments.some(({ body }) => body === historyCommand)) {
    const text = "The cluster keeps a record of each operation that has started, and of how it ended.";
    return { title: "talos-m02 is upgraded", text, button: "Show its history", act: () => historyCommand };
  }
  if (isUpgraded(scene)) {
    return { title: "talos-m02 is upgraded", text: "Merge to upgrade the other nodes, or try an accident." };
  }
  return {
    title: "Try it",
    text: "This pull request updates Talos. Try the new version on one node before you merge.",
    ...upgrade,
  };
}

function isUpgraded({ node: { machine }, jobs }: Scene): boolean {
  return machine.version === "v1.11.5" && jobs.stepsOf(machine.name).every(({ state }) => state === "done");
}
