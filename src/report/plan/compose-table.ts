import type { SafePlan } from "../../diff/redaction/redacted.ts";
import { bold, codeSpan } from "../text/escape-markdown.ts";
import { composeNodeTable } from "../text/node-tables.ts";
import type { Piece } from "../text/pack-pieces.ts";
import { type ImageChange, type NodeRow, nodeRows } from "./node-rows.ts";

/**
 * Writes the node table. An offline plan knows no reboots or images.
 *
 * @param pending the collapsed part of the plan. Its reboots are named here too.
 */
export function composeTable(plan: SafePlan, pending?: SafePlan): readonly Piece[] {
  const liveTitles = plan.mode === "offline" ? [] : ["Reboot", "Image"];
  const titles = ["Role", plan.isVersionsOnly ? "Versions" : "Config", ...liveTitles];
  const rows = nodeRows(plan, pending).map((row) => ({
    name: row.name,
    cells: nodeCells(row).slice(0, titles.length),
  }));
  return composeNodeTable(["Node", ...titles], rows);
}

function nodeCells(row: NodeRow): readonly string[] {
  const { role = "–", config, isChanged, image } = row;
  const state = isChanged ? bold(config.text) : config.text;
  return [role, `${config.icon} ${state}`, rebootCell(row), imageCell(image)];
}

const rebootCauses = { upgrade: "to upgrade", config: "after a drain", pending: "for pending changes" } as const;

function rebootCell({ reboot, isChanged }: NodeRow): string {
  if (reboot !== undefined) return `**yes**, ${rebootCauses[reboot]}`;
  return isChanged ? "no" : "–";
}

function imageCell(image: ImageChange | undefined): string {
  if (image === undefined) return "–";

  const { liveVersion, newVersion, changesSchematic } = image;
  const live = codeSpan(liveVersion);
  if (newVersion === undefined) return changesSchematic ? `${live}, **different schematic**` : live;

  const schematic = changesSchematic ? ", different schematic" : "";
  return `${live} → **${codeSpan(newVersion)}${schematic}**`;
}
