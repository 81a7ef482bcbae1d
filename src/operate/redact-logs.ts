/** A log can quote the node's config, and commands such as `reboot` haven't learned its secrets. */

import type { MachineConfig } from "../config/tree/machine-config.ts";
import { parseLiveConfig } from "../diff/compare-node.ts";
import type { ComponentProbe } from "../health/probes.ts";
import { documentPlace, visitPlaces } from "../redaction/classify-path.ts";
import type { OperationPlan, ReadAccess } from "./operation-spec.ts";

/** Returns a probe that gives a log only after the redactor has learned the node's config. */
export function withRedactedLogs(
  { nodes, liveNodes }: ReadAccess,
  { redactor, evidence }: OperationPlan,
): ComponentProbe {
  return {
    ...nodes,
    logTail: async (node, source, waiting) => {
      const lines = (await nodes.logTail(node, source, waiting)).map(withoutWorkloadData);
      const knowsSecrets = evidence.some(({ name, desired, live }) => name === node.name && desired && live);
      if (knowsSecrets || lines.length === 0) return lines;

      const reading = await liveNodes.read(node, waiting);
      if (reading.kind !== "read") return [];

      const { config } = parseLiveConfig(node, reading.live);
      redactor.learn(config);
      return withoutValues(redactor.text(lines.join("\n")), config).split("\n");
    },
  };
}

/** The kubelet logs the spec of a container that can't start, and the commands and output of probes and hooks. */
const workloadData = /(?<=&Container\{|\b(?:output|cmd|command|execCommand)(?:=|":)).*/;

/** Cuts off what a line quotes from a workload. The redactor can't know the secrets in it. */
function withoutWorkloadData(line: string): string {
  return line.replace(workloadData, "<omitted>");
}

/** Any value may have come from a secret store. Short plain words are too common to redact. */
function withoutValues(log: string, { documents }: MachineConfig): string {
  const words: string[] = [];
  for (const { root, id } of documents) {
    visitPlaces(root, documentPlace(id), (node, { key }) => {
      if (node.kind === "scalar" && key !== "image") words.push(...(node.text.match(/[\w.-]{6,}/g) ?? []));
    });
  }

  return words
    .filter((word) => !/^[A-Za-z]{0,11}$/.test(word))
    .sort((a, b) => b.length - a.length)
    .reduce((text, word) => text.replaceAll(word, "<value>"), log);
}
