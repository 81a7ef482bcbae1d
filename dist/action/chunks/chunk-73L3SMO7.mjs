import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  formatCommand
} from "./chunk-46ODJMBA.mjs";
import {
  composeDiffs,
  composeRemarks
} from "./chunk-CXV3SX5K.mjs";
import {
  redactionFailed
} from "./chunk-JNLGE3O2.mjs";
import {
  commandTitle,
  composeStagePlan,
  planMarker
} from "./chunk-SN6B3RQF.mjs";
import {
  composeFindings
} from "./chunk-OMVYFLHJ.mjs";
import {
  commentLimits,
  paginate,
  summaryLimits
} from "./chunk-7YJGBFTD.mjs";
import {
  alertBlock,
  bulletList,
  codeBlock,
  footerLine,
  link,
  linkRevision,
  paragraph,
  tablePieces
} from "./chunk-NYJXBBS6.mjs";
import {
  bold,
  codeSpan,
  escapeMarkdown
} from "./chunk-CLBPKZDL.mjs";
import {
  plural,
  roleText,
  shortList
} from "./chunk-PHGQARF4.mjs";

// src/report/operation/describe-consequences.ts
function describeConsequences(command, observation) {
  if (command.name !== "reset" && command.name !== "shutdown") return [];
  const name = command.node.slice(command.node.indexOf("/") + 1);
  const node = observation.nodes.find((observed) => observed.node.name === name);
  if (node === void 0) return [];
  const leavesEtcd = command.name === "reset";
  return [
    ...describeDestruction(command),
    ...etcdConsequences(node, observation, leavesEtcd),
    ...podConsequences(node, observation),
    ...addressConsequences(node)
  ];
}
function describeDestruction(command) {
  if (command.name === "bootstrap") return ["Installing Talos overwrites a disk of each machine in maintenance mode."];
  if (command.name === "reset-cluster") return ["Wipes all nodes: their configs, etcd and the pods' local data."];
  if (command.name === "restore")
    return ["Replaces etcd with the snapshot, and wipes EPHEMERAL on control plane nodes."];
  const name = command.node.slice(command.node.indexOf("/") + 1);
  const overwrites = `Installing Talos overwrites a disk of the new ${name}.`;
  if (command.name === "join") return [overwrites];
  if (command.name === "replace") return [`Removes the old ${name} from etcd and Kubernetes.`, overwrites];
  return command.name === "reset" ? wiped(command, name) : [`${name} stays off until you power it on again.`];
}
function wiped({ partitions, reboot }, name) {
  return [
    `Wipes ${partitions.length === 1 ? "partition" : "partitions"} ${partitions.join(", ")} on ${name}.`,
    ...partitions.includes("EPHEMERAL") ? ["Wiping EPHEMERAL deletes the pods' local data: host paths, local volumes and container images."] : [],
    ...partitions.includes("STATE") ? [`Wiping STATE deletes the machine config: ${name} comes back in maintenance mode, without a role.`] : [],
    ...reboot ? [] : [`${name} halts afterwards.`]
  ];
}
function etcdConsequences({ node }, { nodes }, leavesEtcd) {
  if (node.role !== "controlplane") return [];
  const members = nodes.map((one) => factsOf(one)?.etcd?.members).find((list) => list !== void 0);
  const known = members?.filter(({ isLearner }) => !isLearner).length;
  if (known === void 0) return ["It is a control plane node, and the etcd members could not be read."];
  const left = known - 1;
  const quorum = Math.floor((leavesEtcd ? left : known) / 2) + 1;
  const spare = left - quorum;
  const tolerance = spare === 0 ? "it can't tolerate another failure" : `it tolerates ${plural(spare, "more failure")}`;
  const change = leavesEtcd ? `goes from ${plural(known, "member")} to ${left}` : `runs on ${left} of ${known} members`;
  return [`etcd ${change}: ${spare < 0 ? "it loses quorum and the Kubernetes API stops" : tolerance}.`];
}
function podConsequences(observed, { kubernetes }) {
  if (kubernetes.kind === "problem") return ["Its pods are unknown: the Kubernetes API could not be read."];
  const name = factsOf(observed)?.kubernetesName ?? observed.node.name;
  const pods = kubernetes.facts.pods.filter(
    (pod) => pod.node === name && !pod.mirror && pod.owner !== "DaemonSet" && isAlive(pod)
  );
  if (pods.length === 0) return [];
  const orphans = pods.filter(({ owner }) => owner === void 0).map((pod) => `${pod.namespace}/${pod.name}`);
  return [
    `${pods.length} ${pods.length === 1 ? "pod has" : "pods have"} to leave ${observed.node.name}.`,
    ...orphans.length === 0 ? [] : [`These pods have no controller and won't be recreated: ${shortList(orphans, 5)}.`]
  ];
}
function isAlive({ phase }) {
  return phase !== "Succeeded" && phase !== "Failed";
}
function addressConsequences(observed) {
  const addresses = factsOf(observed)?.virtualAddresses ?? [];
  return addresses.length === 0 ? [] : [`It holds ${addresses.join(", ")}, which moves to another control plane node.`];
}
function factsOf({ reading }) {
  return reading.kind === "read" ? reading.facts : void 0;
}

// src/report/operation/operation-plan.ts
function describePreparation({ redactor, safe, nodes, stages, findings, consequences, command, observation }, { commandText, requester, risk, next }) {
  const planned = nodes.map(({ node: { name, role }, summary, disruptive, unchanged }) => {
    return { name, role, summary, disruptive, unchanged };
  });
  return {
    command: redactor.text(commandText),
    requester: redactor.text(requester),
    risk,
    nodes: redactor.data(planned),
    ...stages && { stages: redactor.data(stages) },
    findings: redactor.data(findings),
    consequences: (consequences ?? stages?.flatMap((stage) => stage.consequences) ?? describeConsequences(command, observation)).map((line) => redactor.text(line)),
    plan: safe,
    next
  };
}
function describeScope({ command, nodes, stages }) {
  if (stages && hasWork({ nodes, stages })) {
    return `the whole cluster, in ${plural(stages.filter((stage) => !stage.unchanged).length, "stage")}`;
  }
  const changing = nodes.filter((node) => !node.unchanged);
  if (changing.length === 0) return void 0;
  if (/^(join|replace|restore|reset-cluster)\b/.test(command)) return plural(changing.length, "node");
  const down = changing.filter((node) => node.disruptive).length;
  if (changing.length === 1) return `1 node, which ${down === 0 ? "stays up" : "goes down"}`;
  return `${changing.length} nodes, one at a time; ${down || "none"} ${down === 1 ? "goes" : "go"} down`;
}
function consequencesTitle({ risk }) {
  return risk === "destroy" ? "This cannot be undone:" : "Consequences:";
}
function hasWork({ nodes, stages }) {
  const works = stages ?? nodes;
  return works.length === 0 || works.some((work) => !work.unchanged);
}

// src/report/operation/render-operation-plan.ts
function renderOperationPlan(operation, context) {
  return render(operation, context, commentLimits);
}
function renderOperationPlanSummary(operation, context) {
  return render(operation, context, summaryLimits).join("\n");
}
function render(operation, context, limits) {
  const { command, plan, next, requester } = operation;
  const revision = linkRevision(plan.revision, context);
  const lead = `Requested by ${bold(requester)} at ${revision}. Affects ${describeScope(operation) ?? "no nodes"}.`;
  const introduction = [lead, nextText(operation, context), planMarker, consequencesText(operation)].filter(Boolean);
  const pieces = [
    paragraph(introduction.join("\n\n"), "the introduction"),
    ...composeFindings(operation.findings),
    ...composeOrder(operation),
    ...composeStagePlan(operation.stages ?? []),
    ...composeRemarks(plan, context),
    ...composeDiffs(plan, context)
  ];
  return paginate(pieces, {
    ...limits,
    title: commandTitle({ command, cluster: plan.cluster }),
    state: next.kind === "notice" ? next.state : states[next.kind],
    footer: footerLine([`Revision ${revision}`, `digest ${codeSpan(plan.digest.slice(0, 12))}`], context),
    fullText: link("the job summary", context.runUrl)
  });
}
var states = {
  approval: "\u270B needs approval",
  "comment-approval": "\u270B needs approval",
  starts: "\u{1F680} starts now",
  "dry-run": "\u{1F50D} dry run",
  refused: "\u26D4 refused",
  changed: "\u{1F500} the plan has changed",
  "nothing-to-do": "\u2705 nothing to do"
};
var onlyThisPlan = "The approval covers only this plan. If the commit, a node or a config changes first, nothing runs and you get a new plan.";
function nextText({ command, next }, context) {
  switch (next.kind) {
    case "approval": {
      const approve = `**To approve:** open ${link("the workflow run", context.runUrl)}, choose *Review deployments*, select ${codeSpan(next.environment)} and approve.`;
      const cancel = "To cancel, reject it or delete the command's comment.";
      const warnings = next.warnings.map((warning) => `\u26A0\uFE0F ${escapeMarkdown(warning)}`);
      return alertBlock("IMPORTANT", `${approve} ${cancel}`, onlyThisPlan, ...warnings);
    }
    case "comment-approval": {
      const approve = "**To approve:** a second person with permission for this command comments the line below.";
      const cancel = "To cancel, use `/talos reject` instead or delete the command's comment.";
      return `${alertBlock("IMPORTANT", `${approve} ${cancel}`, onlyThisPlan)}

${codeBlock(`/talos approve ${next.plan}`)}`;
    }
    case "dry-run":
      return `Nothing was changed. To run it, comment:

${codeBlock(`/talos ${command.replace(/ --dry-run\b/, "")}`)}`;
    case "refused":
      return "Nothing was changed. These errors block the operation:";
    case "changed":
      return `Nothing was changed: the approved plan is out of date. To request approval for the new plan, comment:

${codeBlock(`/talos ${command}`)}`;
    case "notice":
      return next.text;
    case "starts":
      return "No approval is required. This comment will show the progress.";
    case "nothing-to-do":
      return "";
    default:
      return next;
  }
}
function consequencesText(operation) {
  const list = bulletList(operation.consequences.map(escapeMarkdown));
  return list && alertBlock("CAUTION", `\u{1F4A5} **${consequencesTitle(operation)}**`, list);
}
function composeOrder({ nodes }) {
  let number = 0;
  const rows = nodes.map(({ disruptive, name, role, summary, unchanged }) => {
    if (!unchanged) number += 1;
    const icon = unchanged ? "\u{1F7E2}" : disruptive ? "\u{1F501}" : "\u{1F7E1}";
    return [unchanged ? "\u2013" : String(number), codeSpan(name), roleText(role), `${icon} ${escapeMarkdown(summary)}`];
  });
  return tablePieces(["", "Node", "Role", "Action"], rows);
}

// src/action/command/operation-plan.ts
async function specOf(command, cluster, context) {
  const { sha, settingsSha } = await context.target();
  const { filesAt } = context.repository;
  return {
    cluster,
    files: filesAt(sha),
    ...sha !== settingsSha && { earlier: filesAt(settingsSha) },
    command,
    commandText: formatCommand(command),
    requester: context.event.author.login
  };
}
async function publishPlan(view, { place, redactor }, publisher) {
  const parts = renderOperationPlan(view, publisher.links);
  const summary = renderOperationPlanSummary(view, publisher.links);
  const isClean = publisher.isClean([...parts, summary], redactor);
  await publisher.comment(place, isClean ? parts : [redactionFailed]);
  return isClean ? summary : redactionFailed;
}

export {
  describePreparation,
  hasWork,
  specOf,
  publishPlan
};
