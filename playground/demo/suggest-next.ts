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
    return {
      title: "Workflow in progress",
      text: "Follow the progress on the nodes and in the bot's comment.",
      ...story,
    };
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
    return { title: "The cluster is ready", text, button: "Show cluster status", act: () => "/talos status" };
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
    return {
      title: "All workers are upgraded",
      text: "Merge the pull request to roll out its config change, also in batches.",
    };
  }
  return {
    title: "Workers in three zones",
    text: "The workers are one Talos version behind. The upgrade starts with a single worker and continues in larger batches, one zone at a time.",
    button: "Upgrade the workers",
    act: () => "/talos upgrade all",
  };
}

function suggestBadFlag({ cluster, issue, jobs, merge }: Scene): Suggestion {
  if (!issue.pull?.merge) {
    return {
      title: badFlag.title,
      text: badFlag.story,
      button: "Merge the invalid flag as bob",
      // Only a reviewer's merge is an approval.
      act: () => void merge("bob"),
    };
  }

  const reverted = cluster.nodes.find(({ name }) =>
    jobs.stepsOf(name).some((step) => step.name === "revert" && step.state === "done"),
  );
  return {
    title: reverted ? `${reverted.name} was rolled back` : "Merged",
    text: "The comments show where the sync stopped, and why.",
    button: "Check the cluster's health",
    act: () => "/talos health",
  };
}

function suggestChange(scene: Scene): Suggestion {
  if (scene.issue.pull?.merge) {
    const text =
      "Merging starts an automatic sync with the default branch. Run a diff to check that the nodes match Git.";
    return { title: "Merged", text, button: "Compare Git and the nodes", act: () => "/talos diff" };
  }
  if (scene.hasConfigChange) {
    return {
      title: "A config change",
      text: "The plan shows what will change on the nodes. Because bob is a reviewer, his merge counts as approval.",
      button: "Merge as bob",
      act: () => void scene.merge("bob"),
    };
  }
  if (isUpgraded(scene) && scene.accident && !scene.issue.comments.some(({ body }) => body === historyCommand)) {
    const text = "The history lists past operations on this node and their results.";
    return { title: "talos-m02 is upgraded", text, button: "Show node history", act: () => historyCommand };
  }
  if (isUpgraded(scene)) {
    return {
      title: "talos-m02 is upgraded",
      text: "Merge the pull request to upgrade the other nodes, or simulate a failure.",
    };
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
