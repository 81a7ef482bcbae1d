/** A log can quote the node's config, and commands such as `reboot` haven't learned its secrets. */

import { parseLiveConfig } from "../../diff/compare-node.ts";
import type { LiveReading } from "../../diff/live-nodes.ts";
import type { ComponentProbe } from "../../health/probes.ts";
import type { OperationPlan, ReadAccess } from "./planning/operation-spec.ts";

/** Returns a probe that gives a log only after the redactor has learned the node's config. */
export function withRedactedLogs(
  { nodes, liveNodes }: ReadAccess,
  { redactor, evidence }: OperationPlan,
): ComponentProbe {
  return {
    ...nodes,
    logTail: async (node, source, waiting) => {
      const lines = (await nodes.logTail(node, source, waiting)).map(withoutWorkloadData);
      if (lines.length === 0) return [];

      const { desired, live } = evidence.find(({ name }) => name === node.name) ?? {};
      const reading: LiveReading = live ? { kind: "read", live } : await liveNodes.read(node, waiting);
      if (reading.kind !== "read") return [];

      const { config } = parseLiveConfig(node, reading.live);
      redactor.learn(config);
      return redactor.log(lines.join("\n"), { live: config, desired: desired?.config }).split("\n");
    },
  };
}

/** The kubelet logs the spec of a container that can't start, and the commands and output of probes and hooks. */
const workloadData = /(?<=&Container\{|\b(?:output|cmd|command|execCommand)(?:=|":)).*/;

/** Cuts off what a line quotes from a workload. The redactor can't know the secrets in it. */
function withoutWorkloadData(line: string): string {
  return line.replace(workloadData, "<omitted>");
}
