/** Decides whether the bot answers a request itself or relays it to the action. Makes no API calls. */

import type { Command } from "../../chatops/command.ts";
import { decidePermission } from "../../chatops/decide-permission.ts";
import { commentEdited, notAllowedAnything } from "../../chatops/refusals.ts";
import { parseRequest, type RequestLine, type UserRequest } from "../../chatops/request.ts";
import { checkNodes } from "../../desired/cluster/check-nodes.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import type { Redactor } from "../../diff/redaction/create-redactor.ts";
import { explainProblem, type SafeAnswer } from "../../report/answers/render-answers.ts";
import { describeDestruction } from "../../report/operation/describe-consequences.ts";
import { UserError } from "../../shared/errors.ts";
import { type RateVerdict, tooManyCommands } from "./limit-rate.ts";
import type { SenderAccess } from "./read-access.ts";

export type RequestDecision = Reply | { readonly kind: "relay"; readonly workflow: string };

export interface Reply {
  readonly kind: "reply";
  readonly answers: readonly { readonly line: string; readonly answer: SafeAnswer }[];
}

/**
 * Returns the bot's own reply if the request is refused, or has only `help` and typos. Otherwise the whole request is
 * relayed, and the action checks the permission for each command.
 */
export function decideRequest(
  request: UserRequest,
  sender: SenderAccess & { readonly rate: RateVerdict },
  redactor: Redactor,
): RequestDecision {
  const { access, rate, settings } = sender;
  const refuse = (error: UserError) => refusalOf(request, error, redactor);
  if (rate !== "within") return refuse(tooManyCommands());
  if (access !== "allowed") return refuse(notAllowedAnything());
  if (request.source.kind === "comment" && request.source.isEdited) return refuse(commentEdited());

  const answers = parseRequest(request).map((line) =>
    answerLine(line, sender, redactor).map((answer) => ({ line: line.text, answer })),
  );
  const hasAnsweredEveryLine = answers.every(({ length }) => length > 0);
  if (hasAnsweredEveryLine) return { kind: "reply", answers: answers.flat() };

  if (settings instanceof UserError) return refuse(settings);
  if (settings.bot === undefined) return refuse(botNotConfigured(settings.path));
  return { kind: "relay", workflow: settings.bot.workflow };
}

/** Builds the reply that refuses a whole request with a redacted error. */
export function refusalOf(request: UserRequest, error: UserError, redactor: Redactor): Reply {
  const line = parseRequest(request)[0]?.text ?? "";
  return { kind: "reply", answers: [{ line, answer: { kind: "error", error: redactor.error(error) } }] };
}

/** Answers `help` or a typo. Returns no answer for a command that needs the action. */
function answerLine({ text, parsed }: RequestLine, sender: SenderAccess, redactor: Redactor): readonly SafeAnswer[] {
  if (parsed.kind === "problem") return [explainProblem(text, parsed.problem, redactor)];

  const { command } = parsed;
  if (command.name === "help") return [{ kind: "help", topic: command.topic }];

  // The answer lists node names, so it is only for users who may run the command in every cluster.
  const clusters = sender.settings instanceof UserError ? [] : sender.settings.clusters;
  const maySeeNodes = clusters.length > 0 && clusters.every((cluster) => mayRun(command, cluster, sender));
  const unknownNode = maySeeNodes ? checkNodes(parsed, clusters) : undefined;
  if (unknownNode !== undefined) return [explainProblem(text, unknownNode, redactor)];
  if (parsed.kind === "command") return [];

  // What remains is a destructive command without a matching `--confirm`.
  const message = redactor.text(describeDestruction(parsed.command).join(" "));
  return [explainProblem(text, parsed.problem, redactor), { kind: "said", message }];
}

/** Checks whether the sender may run the command on nodes of at least one role. */
function mayRun(command: Command, cluster: Cluster, sender: SenderAccess): boolean {
  const rights = sender.rights.get(cluster.name);
  if (rights === undefined) return false;

  const roles = ["controlplane", "worker"] as const;
  return roles.some((role) => decidePermission(command, rights.person, rights.rules, [role]).kind === "allowed");
}

function botNotConfigured(path: string): UserError {
  return new UserError(`Cannot start a workflow: ${path} has no \`bot\` section`, {
    code: "settings_invalid",
    location: { file: path },
    hint: "Add `bot: { appId: … }` with this App's ID on the default branch.",
  });
}
