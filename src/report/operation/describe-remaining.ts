/** The next step after a command that has applied only a part of a pull request. */

import type { SafeNodeDiff } from "../../diff/redaction/redacted.ts";
import { shortList } from "../../shared/plain-text.ts";
import { commandBlock, type HintSubject } from "../complete-hint.ts";
import { needsUpgrade } from "../plan/plan-facts.ts";
import { codeSpan } from "../text/escape-markdown.ts";

/** Names the nodes that still differ from the pull request, and the command that changes them, as Markdown. */
export function describeRemaining(nodes: readonly SafeNodeDiff[], subject: HintSubject): string {
  // `upgrade` leaves the old image in a node's config. Listing that node again would hide those not yet upgraded.
  const upgrades = nodes.filter(needsUpgrade);
  const [named, work] = upgrades.length > 0 ? [upgrades, "an upgrade"] : [nodes, "the new config"];

  const names = named.map(({ name }) => codeSpan(name));
  const need = `${shortList(names, 6)} still ${names.length === 1 ? "needs" : "need"} ${work}`;
  return `${need}. To apply the rest of the plan, comment:\n\n${commandBlock(["sync"], subject)}`;
}
