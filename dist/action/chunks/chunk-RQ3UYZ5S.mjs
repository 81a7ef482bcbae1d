import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  argumentForm,
  commitDescription,
  commitForm,
  fallbackOf,
  flagForm,
  labelForm,
  prefixOf,
  usageOf
} from "./chunk-46ODJMBA.mjs";
import {
  renderErrorComment
} from "./chunk-CBV4JZS7.mjs";
import {
  commentLimits,
  omissionNotice,
  packPieces
} from "./chunk-7YJGBFTD.mjs";
import {
  bulletList,
  codeBlock,
  codeFence,
  footerLine,
  linkRevision,
  paragraph,
  tableText
} from "./chunk-NYJXBBS6.mjs";
import {
  bold,
  codeSpan,
  escapeMarkdown,
  hintText,
  htmlText
} from "./chunk-CLBPKZDL.mjs";
import {
  cutText,
  shortList,
  underlineWord,
  visibleText
} from "./chunk-PHGQARF4.mjs";
import {
  commandTable,
  findCommand,
  flagsOf
} from "./chunk-YAPXMYYT.mjs";
import {
  encodeYaml
} from "./chunk-DZNSPNPI.mjs";

// src/report/answers/help-text.ts
var titles = {
  read: "Read-only commands",
  change: "Commands that change the cluster",
  destroy: "Destructive commands (repeat the node's or the cluster's name with `--confirm`)",
  approval: "Approval by comment (needs the bot)",
  none: "Help"
};
function helpText(topic) {
  const entry = topic === void 0 ? void 0 : findCommand(topic);
  return entry === void 0 ? listText() : entryText(entry);
}
function listText() {
  const lists = Object.entries(titles).map(([risk, title]) => {
    const entries = commandTable.filter((entry) => entry.risk === risk && entry.sources.includes("comment"));
    const lines = entries.map((entry) => `- ${codeSpan(`/talos ${usageOf(entry)}`)}: ${entry.summary}`);
    return `**${title}**

${lines.join("\n")}
`;
  });
  const nodes = "Select nodes by name, glob (`talos-m*`), `all`, `controlplane`, `workers` or `<cluster>/<node>`.";
  const labels = "With the bot, you can also use labels: `talos/<command>`, `talos/<command>/<node>`, `talos/<command>/<cluster>/<node>`.";
  return `${lists.join("\n")}
${nodes} ${labels} \`/talos help <command>\` describes one command.`;
}
function entryText(entry) {
  const { aliases, args, description, examples } = entry;
  const rows = [
    ...args.map((arg) => [codeSpan(argumentForm(arg)), escapeMarkdown(arg.description)]),
    ...flagsOf(entry).map((flag) => {
      const fallback = fallbackOf(flag);
      const suffix = fallback === void 0 ? "" : ` (default: ${codeSpan(fallback)})`;
      return [codeSpan(flagForm(flag)), escapeMarkdown(flag.description) + suffix];
    }),
    ...entry.usesCommit ? [[codeSpan(commitForm), escapeMarkdown(commitDescription)]] : []
  ];
  const also = aliases.length === 0 ? "" : ` Alias: ${aliases.map(codeSpan).join(", ")}.`;
  const lines = examples.map(({ line, does }) => `- ${codeSpan(`${prefixOf(entry)} ${line}`)}: ${does}`);
  const label = entry.sources.includes("label") ? ` As a label: ${codeSpan(labelForm(entry))}.` : "";
  const usage = `${codeSpan(`${prefixOf(entry)} ${usageOf(entry)}`)}: ${entry.summary}.${also}${label}`;
  return [usage, description, tableText(["Argument", "Description"], rows), lines.join("\n")].join("\n\n");
}

// src/report/answers/permission-text.ts
var risks = { change: "changes", destroy: "destructive commands" };
function rightsText({ rights, ...person }) {
  const scopes = {
    "all nodes": rights.everywhere,
    "control plane nodes only": rights.controlPlanes,
    "workers only": rights.workers
  };
  const rows = Object.entries(scopes).flatMap(
    ([scope, names]) => names.length === 0 ? [] : [[scope, names.map(codeSpan).join(", ")]]
  );
  if (rows.length === 0) return `${personText(person)}, can't run any commands on ${codeSpan(person.cluster)}.`;
  const approvals = rights.approvals.map(({ risk, approval }) => `${risks[risk]}: ${approvalText(approval)}`);
  return [
    `${personText(person)}, can run these commands on ${codeSpan(person.cluster)}:`,
    tableText(["Nodes", "Commands"], rows),
    ...approvals.length === 0 ? [] : ["Approval:", bulletList(approvals)]
  ].join("\n\n");
}
function permissionText({ line, explanation, ...person }) {
  const { decision, rules, approval } = explanation;
  const answer = decision.kind === "allowed" ? "\u2705 You can" : "\u26D4 You can't";
  const rows = [
    ["you", personText(person)],
    ...rules.map((rule) => [`rule ${rule.number}`, ruleText(rule)]),
    ...rules.length === 0 ? [] : [["approval", approvalText(approval)]]
  ];
  const command = `${codeSpan(`/talos ${line}`)} on ${codeSpan(person.cluster)}`;
  return `${answer} run ${command}. ${escapeMarkdown(decision.reason)}.

${tableText(["", ""], rows)}`;
}
function personText({ login, role, teams }) {
  const text = `${bold(login)}, ${role === "none" ? "no role" : role} in this repository`;
  return teams.length === 0 ? text : `${text}, in ${listNames(teams)}`;
}
var places = { controlplane: "control plane nodes", worker: "workers" };
function ruleText(rule) {
  const scope = rule.nodes.length === 0 ? "" : `for ${rule.nodes.map((node) => places[node]).join(" and ")}: `;
  return `${scope}allows ${allowedPeople(rule)}; this ${rule.lets ? "includes" : "doesn't include"} you`;
}
function allowedPeople({ role, users, teams }) {
  const named = [listNames(users), teams.length > 0 && `members of ${listNames(teams)}`].filter(Boolean).join(" or ");
  return role === void 0 ? named || "nobody" : `${named || "anyone"} with the ${role} role or higher`;
}
function approvalText(approval) {
  switch (approval.kind) {
    case "none":
      return "not required";
    case "cli":
      return "not possible on GitHub; use the CLI";
    case "as-before":
      return "the same as for the interrupted operation";
    case "comment":
      return "a second person with permission comments `/talos approve`";
    case "environment": {
      const where = approval.environment === void 0 ? "the cluster's environment" : codeSpan(approval.environment);
      return `by a reviewer of ${where}${approval.byAnother ? ", other than the requester" : ""}`;
    }
    default:
      return approval;
  }
}
function listNames(names) {
  return shortList(names.map(escapeMarkdown), 12);
}

// src/report/answers/render-answers.ts
function renderAnswers(answers, context) {
  const pieces = answers.flatMap(
    ({ command, answer }) => answer.kind === "problem" ? [paragraph(problemText(command, answer.problem), "a problem")] : [paragraph(codeSpan(command), "a command"), ...composeAnswer(answer, context)]
  );
  const { parts, omitted } = packPieces(pieces, commentLimits);
  const facts = context.revision === void 0 ? [] : [`Revision ${linkRevision(context.revision, context)}`];
  const end = omissionNotice(omitted, "the output of `talos-chatops render`") + footerLine(facts, context);
  return parts.map((part, index) => index === parts.length - 1 ? part + end : part);
}
function composeAnswer(answer, context) {
  switch (answer.kind) {
    case "config":
      return composeConfig(answer.node, answer.documents);
    case "schematic":
      return [paragraph(schematicText(answer), "a schematic")];
    case "help":
      return [paragraph(helpText(answer.topic), "help")];
    case "said":
      return [paragraph(`${escapeMarkdown(answer.message)} ${hintText(answer.hint ?? "")}`.trimEnd(), "an answer")];
    case "rights":
      return [paragraph(rightsText(answer), "your permissions")];
    case "permission":
      return [paragraph(permissionText(answer), "the permission check")];
    case "pieces":
      return answer.pieces;
    case "error":
      return [paragraph(renderErrorComment(answer.error, context).trimEnd(), "an error")];
    default:
      return answer;
  }
}
var maxLineLength = 1e3;
function composeConfig(node, documents) {
  const texts = documents.map((document) => encodeYaml(document, { secret: () => "<secret>" }));
  const text = visibleText(texts.join("---\n"));
  const wrappers = [foldFor(node), codeFence(text, "yaml")];
  const lines = text.replace(/\n$/, "").split("\n");
  return lines.map((line) => ({ wrappers, text: `${cutText(line, maxLineLength)}
`, name: `the config of ${node}` }));
}
function foldFor(node) {
  const summary = (suffix) => `<details><summary>${htmlText(node)}${suffix}</summary>

`;
  return { open: summary(""), close: "</details>\n\n", reopen: summary(", continued") };
}
function schematicText({ schematic, image }) {
  if (schematic === void 0) return "This node has no schematic in the settings.";
  const facts = { schematic: schematic.id, file: schematic.file, ...image && { image } };
  const rows = Object.entries(facts).map(([name, value]) => [name, codeSpan(value)]);
  return tableText(["", ""], rows);
}
function problemText(command, { code, message, place, nearest, hint }) {
  const line = place === void 0 ? visibleText(command) : underlineWord(command, place);
  const sentences = [`${message}.`, nearest && `Did you mean ${codeSpan(nearest)}?`, hint && hintText(hint)];
  return `${codeBlock(line, "text")}
${sentences.filter(Boolean).join(" ")}

<sub>${codeSpan(code)}</sub>`;
}
function explainProblem(line, problem, redactor) {
  const { code, message, offset, length, nearest, hint } = problem;
  const isMoved = redactor.text(line) !== line;
  return {
    kind: "problem",
    problem: {
      code,
      message,
      ...!isMoved && { place: { offset, length } },
      ...nearest !== void 0 && { nearest: redactor.text(nearest) },
      ...hint !== void 0 && { hint: redactor.text(hint) }
    }
  };
}

export {
  renderAnswers,
  explainProblem
};
