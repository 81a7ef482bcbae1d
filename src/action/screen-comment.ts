/** Recognizes comments that can't be commands. It imports no library, so that their runs end quickly. */

import { readFileSync } from "node:fs";
import { scanComment } from "../chatops/find-command-lines.ts";
import { takesCommands } from "../shared/own-issue.ts";
import { type Fields, fieldsOf } from "../shared/untrusted-json.ts";
import { isBot } from "./payload.ts";

/** Returns the reason to ignore the run's event, if it is a comment that can't be a command. */
export function screenRun(environment: NodeJS.ProcessEnv): string | undefined {
  if (environment["GITHUB_EVENT_NAME"] !== "issue_comment") return undefined;

  return screenComment(readPayload(environment["GITHUB_EVENT_PATH"]));
}

/** Returns the reason to ignore an `issue_comment` payload, or undefined if it may hold a command. */
export function screenComment(payload: Fields): string | undefined {
  const issue = fieldsOf(payload["issue"]);
  const { body, user, performed_via_github_app: app } = fieldsOf(payload["comment"]);

  if (typeof body !== "string" || scanComment(body) === undefined) return "the comment has no command";
  // An edit could change a command that was already answered.
  if (payload["action"] !== "created") return "only new comments are read";
  if (!issue["pull_request"] && !takesCommands(issue))
    return "the comment is not on a pull request or a talos-chatops issue";
  if (app || isBot(user) || isBot(payload["sender"])) return "a bot or an app wrote the comment";
  return undefined;
}

function readPayload(path = ""): Fields {
  try {
    return fieldsOf(JSON.parse(readFileSync(path, "utf8")));
  } catch {
    return {};
  }
}
