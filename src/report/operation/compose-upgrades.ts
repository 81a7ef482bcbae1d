import type { SafeNodeDiff } from "../../diff/redaction/redacted.ts";
import { shortId, shortList } from "../../shared/plain-text.ts";
import { composeRemarks } from "../plan/compose-plan.ts";
import { needsUpgrade } from "../plan/plan-facts.ts";
import { codeSpan } from "../text/escape-markdown.ts";
import { paragraph, type ReportContext } from "../text/markdown.ts";
import type { Piece } from "../text/pack-pieces.ts";
import type { OperationPlanView } from "./operation-plan.ts";

/**
 * Renders a plan's remarks, omitting the version upgrades that the node table already shows.
 *
 * The installer images of those upgrades are still listed, because a pull request could switch to another registry.
 */
export function composeUpgrades({ plan, nodes: rows }: OperationPlanView, context: ReportContext): readonly Piece[] {
  const summaries = new Map(rows.map(({ name, summary }) => [name, summary]));
  const inTable = plan.nodes.filter(needsUpgrade).filter(({ name, image }) => {
    const step = `${image.liveVersion} → ${image.desiredVersion}`;
    return image.upgrade === "version" && summaries.get(name)?.includes(step);
  });

  const byImage = Map.groupBy(inTable, ({ image }) => image.desiredImage);
  const installers = [...byImage].flatMap(([image, nodes]) => {
    if (image === undefined) return [];

    const names = nodes.map(({ name }) => codeSpan(name));
    const forNodes = byImage.size === 1 ? "" : ` for ${shortList(names, 5)}`;
    return [paragraph(`Installer${forNodes}: ${codeSpan(shortenIds(image))}`, "the installers")];
  });

  // `composeRemarks` describes no upgrade for a node without `image`.
  const nodesInTable = new Set<SafeNodeDiff>(inTable);
  const nodes = plan.nodes.map((node) => (nodesInTable.has(node) ? { ...node, image: undefined } : node));
  return [...installers, ...composeRemarks({ ...plan, nodes }, context)];
}

function shortenIds(image: string): string {
  return image.replace(/\b[0-9a-f]{64}\b/g, shortId);
}
