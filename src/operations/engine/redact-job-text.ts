/** Redacts the output of Jobs, which can contain any node's secrets, or a credential that this run also uses. */

import type { Node } from "../../desired/cluster/cluster.ts";
import { parseLiveConfig } from "../../diff/compare-node.ts";
import type { LiveReading } from "../../diff/live-nodes.ts";
import { KnownSecrets } from "../../diff/redaction/known-secrets.ts";
import type { Abortable } from "../../health/probes.ts";
import { ignoreUserError } from "../../shared/errors.ts";
import type { MachineConfig } from "../../talos/tree/machine-config.ts";
import type { ExecutionPorts } from "../execution/node-task.ts";
import type { OperationPlan, ReadAccess } from "./planning/operation-spec.ts";

/** Returns a function that redacts a Job's output, or withholds it if a node has no known config, live or desired. */
export function createJobRedactor(
  nodes: readonly Node[],
  { liveNodes, credentials = [] }: ReadAccess,
  { redactor, configs }: OperationPlan,
): ExecutionPorts["redactJobText"] {
  const planned = new Map(configs.map((node) => [node.name, node]));
  const desired = configs.flatMap((node) => node.desired?.config ?? []);
  // Cache the configs, because a node may be down when a later Job ends.
  const live = new Map<string, MachineConfig>();

  const readLive = async (node: Node, abortable: Abortable) => {
    const plannedLive = planned.get(node.name)?.live;
    const reading: LiveReading = plannedLive
      ? { kind: "read", live: plannedLive }
      : await liveNodes.read(node, abortable);
    if (reading.kind !== "read") return;

    const { config, persistent } = parseLiveConfig(node, reading.live);
    live.set(node.name, join(persistent ? [config, persistent] : [config]));
  };

  return async (lines, abortable) => {
    const unread = () => nodes.filter(({ name }) => !live.has(name));
    await Promise.all(unread().map((node) => readLive(node, abortable).catch(ignoreUserError)));
    const withoutConfig = unread().find(({ name }) => planned.get(name)?.desired?.config === undefined);
    if (withoutConfig !== undefined) return { kind: "withheld", node: withoutConfig.name };

    for (const config of [...live.values(), ...desired]) redactor.learn(config);
    const all = { live: join([...live.values()]), desired: join(desired), nodeNames: [...live.keys()] };
    const text = redactor.log(withoutCredentials(lines.join("\n"), credentials), all);
    return { kind: "redacted", lines: text.split("\n") };
  };
}

function join(configs: readonly MachineConfig[]): MachineConfig {
  return { documents: configs.flatMap(({ documents }) => documents) };
}

/**
 * Redacts this process's credentials from a text.
 * The plan's redactor doesn't learn the credentials, because a variable that only looks secret would block whole
 * reports.
 */
function withoutCredentials(text: string, credentials: readonly string[]): string {
  const hidesUnknown = false;
  const secrets = new KnownSecrets(hidesUnknown);
  for (const value of credentials) secrets.addEvenIfCommon(value);
  return secrets.replace(text, "public");
}
