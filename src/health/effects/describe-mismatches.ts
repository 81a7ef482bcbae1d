/** Reports the nodes whose stored config isn't in effect, regardless of who applied it. */

import pMap from "p-map";
import { parseLiveConfig } from "../../diff/compare-node.ts";
import { UserError } from "../../shared/errors.ts";
import { singleLine } from "../../shared/plain-text.ts";
import type { EffectName } from "../../talos/changes/effect-table.ts";
import type { MachineConfig } from "../../talos/tree/machine-config.ts";
import type { GateFinding } from "../gate.ts";
import type { ObservedNode } from "../observation.ts";
import { breaksBoot } from "./blocking-mismatches.ts";
import { findMismatches } from "./find-mismatches.ts";
import type { Mismatch, MismatchSource } from "./mismatch.ts";

/** The part of the redactor that makes a node's error safe to show. */
export interface LogRedactor {
  learn(config: MachineConfig): void;
  log(text: string, configs: { readonly live: MachineConfig; readonly desired: undefined }): string;
}

export type MismatchPorts = Omit<MismatchSource, "node" | "facts"> & { readonly redactor: LogRedactor };

export interface MismatchReport {
  readonly finding: GateFinding;
  /** The mismatches behind the finding. Their details aren't redacted. */
  readonly mismatches: readonly Mismatch[];
}

const maxLines = 5;
const maxDetailLength = 400;

/** Returns a warning for each node whose mismatches exist or can't be read. Other gates report unreachable nodes. */
export async function describeMismatches(
  nodes: readonly ObservedNode[],
  effects: readonly EffectName[],
  ports: MismatchPorts,
): Promise<readonly MismatchReport[]> {
  const describe = async ({ node, reading }: ObservedNode) =>
    reading.kind === "read" ? describeNode({ ...ports, node, facts: reading.facts }, effects, ports.redactor) : [];
  return (await pMap(nodes, describe, { concurrency: 8, signal: ports.signal })).flat();
}

async function describeNode(
  source: MismatchSource,
  effects: readonly EffectName[],
  redactor: LogRedactor,
): Promise<readonly MismatchReport[]> {
  const { name } = source.node;
  const warning = { severity: "warning", node: name } as const;

  try {
    const mismatches = (await findMismatches(source, effects)).filter(
      ({ state, needsBaseline }) => state.kind !== "past" && !needsBaseline,
    );
    if (mismatches.length === 0) return [];

    const message = `The config of ${name} isn't in effect${breaksBoot(mismatches) ? ", and the node may not come back from a reboot" : ""}`;
    const lines = await quote(mismatches.slice(0, maxLines), source, redactor);
    const hint = "Fix the config in the repository, and run `sync`.";
    return [{ finding: { ...warning, code: "config_not_in_effect", message, evidence: lines, hint }, mismatches }];
  } catch (error) {
    if (!(error instanceof UserError)) throw error;

    const message = `Cannot determine whether the config of ${name} is in effect`;
    return [{ finding: { ...warning, code: "effect_unreadable", message, evidence: [error.message] }, mismatches: [] }];
  }
}

/** Formats mismatches as redacted evidence. Details can quote the config, so they are omitted if it can't be read. */
async function quote(
  mismatches: readonly Mismatch[],
  { node, liveNodes, signal }: MismatchSource,
  redactor: LogRedactor,
) {
  const reading = await liveNodes.read(node, { signal });
  if (reading.kind === "problem") return mismatches.map(({ text }) => text);

  const { config } = parseLiveConfig(node, reading.live);
  redactor.learn(config);
  return mismatches.map(({ text, detail }) => {
    const safe = redactor.log(detail, { live: config, desired: undefined });
    return `${text}: ${singleLine(safe).slice(0, maxDetailLength)}`;
  });
}
