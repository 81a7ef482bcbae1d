import { shortList } from "../../shared/plain-text.ts";
import type { GateFinding } from "../gate.ts";
import type { ClusterObservation, NodeFacts } from "../observation.ts";

/**
 * Refuses a cluster in which Omni manages a node.
 *
 * A node that has left Omni can still boot an image that names it, so a link that is down only gives a warning.
 */
export function gateOmni({ nodes }: ClusterObservation): readonly GateFinding[] {
  const withLink = (state: NodeFacts["sideroLink"]) =>
    nodes.flatMap(({ node, reading }) =>
      reading.kind === "read" && reading.facts.sideroLink === state ? [node.name] : [],
    );

  const connected = withLink("connected");
  if (connected.length > 0) {
    const message =
      "Omni manages this cluster. It sets the nodes' configs and versions, and would undo any change made here";
    const evidence = [`SideroLink is connected on ${shortList(connected, 6)}`];
    const hint = "Make the change in Omni. Read-only commands and `etcd snapshot` still work.";
    return [{ code: "omni_managed", severity: "error", message, evidence, hint }];
  }

  const disconnected = withLink("disconnected");
  if (disconnected.length === 0) return [];

  const message = "If Omni still manages this cluster, it can undo this change when the nodes reach it again";
  const evidence = [`SideroLink is set up, but not connected, on ${shortList(disconnected, 6)}`];
  const hint = "If you have left Omni, remove `siderolink.api` from the schematic, and any `SideroLinkConfig`.";
  return [{ code: "omni_managed", severity: "warning", message, evidence, hint }];
}
