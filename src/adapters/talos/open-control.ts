/** Everything that can write to a node. Loaded on first use. */

import type { Node } from "../../desired/cluster/cluster.ts";
import type { Abortable } from "../../health/probes.ts";
import type { NodeControl } from "../../operations/ports/node-control.ts";
import type { CallLimits } from "./connection/call-limits.ts";
import type { CallNode } from "./connection/call-node.ts";
import { apply } from "./writing/apply.ts";
import { createEtcd, streamSnapshot } from "./writing/etcd.ts";
import { createExecute } from "./writing/execute.ts";
import { createImages } from "./writing/images.ts";
import type { ContextRequest, IssuedTalosconfig } from "./writing/issue-talosconfig.ts";
import { fetchKubeconfig } from "./writing/kubeconfig.ts";
import { createMeta } from "./writing/meta.ts";
import { createSequences } from "./writing/sequences.ts";

export interface OpenControl extends Omit<NodeControl, "applyFirstConfig"> {
  kubeconfig(node: Node, abortable: Abortable): Promise<string>;
  issueTalosconfig(node: Node, request: ContextRequest, abortable: Abortable): Promise<IssuedTalosconfig>;
}

/** Creates the calls that change nodes, or fetch credentials and snapshots from them. */
export function openControl(call: CallNode, roles: () => readonly string[], limits: CallLimits): OpenControl {
  const { readyMs, startMs, workMs } = limits;
  const execute = createExecute(call, roles);

  return {
    ...createSequences({ execute, readyMs, startMs, workMs }),
    ...createImages({ execute, workMs }),
    ...createMeta(execute),
    ...createEtcd(execute, workMs),
    apply: (node, request, { signal }) => apply(node, request, { execute, signal }),
    snapshot: (node, { signal }) => streamSnapshot(node, { execute, limitMs: workMs, signal }),
    issueTalosconfig: async (node, request, { signal }) =>
      (await import("./writing/issue-talosconfig.ts")).requestTalosconfig(node, request, { execute, signal }),
    kubeconfig: (node, { signal }) => fetchKubeconfig(node, { execute, signal }),
  };
}
