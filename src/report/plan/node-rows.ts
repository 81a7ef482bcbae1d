/** The node table of a diff. Markdown and the terminal only format these rows. */

import type { SafeText } from "../../diff/redaction/redact-data.ts";
import type { SafeImage, SafeNodeDiff, SafePlan } from "../../diff/redaction/redacted.ts";
import { plural, roleText } from "../../shared/plain-text.ts";
import type { Badge } from "../text/terminal.ts";
import { countChanges, differs, rebootCause } from "./plan-facts.ts";

export interface NodeRow {
  readonly name: SafeText;
  readonly role: string | undefined;
  readonly config: Badge;
  readonly isChanged: boolean;
  /** Why a sync would reboot the node. `pending`: only for changes that the default branch has too. */
  readonly reboot: "upgrade" | "config" | "pending" | undefined;
  readonly image: ImageChange | undefined;
}

export interface ImageChange {
  readonly liveVersion: string;
  /** Undefined if the version stays. */
  readonly newVersion: string | undefined;
  readonly changesSchematic: boolean;
}

/** Replaces "unchanged" if the plan has standalone file diffs, because it is unknown which nodes those files affect. */
const uncertainBadge: Badge = { icon: "⚪", text: "same rendered config", color: "dim" };

/**
 * Describes each node of the plan in one row.
 *
 * @param pending the collapsed part of the plan. Its reboots are named here too.
 */
export function nodeRows(plan: SafePlan, pending?: SafePlan): readonly NodeRow[] {
  const hasMoreChanges = plan.files?.some(({ content }) => content !== "same");
  const badgeOf = (node: SafeNodeDiff) => {
    if (plan.isVersionsOnly) return versionBadge(node);
    return hasMoreChanges && node.kind === "unchanged" ? uncertainBadge : configBadge(node);
  };
  return plan.nodes.map((node) => ({
    name: node.name,
    role: "role" in node ? roleText(node.role) : undefined,
    config: badgeOf(node),
    isChanged: node.kind === "changed",
    reboot: rebootCause(node) ?? pendingReboot(node, pending),
    image: "image" in node && node.image ? imageChange(node.image) : undefined,
  }));
}

function versionBadge(node: SafeNodeDiff): Badge {
  if (differs(node)) return { icon: "🟡", text: "differ from Git", color: "yellow" };
  return node.kind === "unchanged" ? { icon: "🟢", text: "as in Git", color: "green" } : configBadge(node);
}

function configBadge(node: SafeNodeDiff): Badge {
  switch (node.kind) {
    case "unchanged":
      return { icon: "🟢", text: "unchanged", color: "green" };
    case "changed":
      return { icon: "🟡", text: changedText(node), color: "yellow" };
    case "unreachable":
      return { icon: "⚪", text: node.reason, color: "red" };
    case "invalid":
      return { icon: "🔴", text: "invalid", color: "red" };
    case "withheld":
      return { icon: "⚫", text: `${plural(node.changes, "change")}, withheld`, color: "red" };
    default:
      return node satisfies never;
  }
}

function changedText(node: Extract<SafeNodeDiff, { kind: "changed" }>): string {
  if (node.presence === "renamed" && countChanges(node) > 0) return `renamed, ${plural(countChanges(node), "change")}`;
  if (node.presence !== undefined) return node.presence;
  if (countChanges(node) > 0) return plural(countChanges(node), "change");
  return node.image === undefined ? "secrets may differ" : "new image";
}

function pendingReboot({ name }: SafeNodeDiff, pending: SafePlan | undefined): NodeRow["reboot"] {
  const reboots = pending?.nodes.some((node) => node.name === name && rebootCause(node));
  return reboots ? "pending" : undefined;
}

function imageChange({ liveVersion, desiredVersion, upgrade }: SafeImage): ImageChange {
  const changesBoth = upgrade === "version-and-schematic";
  const changesVersion = changesBoth || upgrade === "version";

  return {
    liveVersion,
    newVersion: changesVersion ? (desiredVersion ?? "unknown") : undefined,
    changesSchematic: changesBoth || upgrade === "schematic",
  };
}
