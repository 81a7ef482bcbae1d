/**
 * Keeps the result of each node's last installer in the cluster, and adds it to the node's install record.
 *
 * The record in META says that an install has started. Its result can't be added there before the reboot, because that
 * write would erase the installer's fallback. See decision 30.
 */

import type { Node } from "../../desired/cluster/cluster.ts";
import { type BootFacts, type InstallRecord, pendingInstall } from "../../diff/install-record.ts";
import type { InstallResult } from "../../diff/install-schema.ts";
import type { LiveNodes } from "../../diff/live-nodes.ts";
import type { Abortable, NodeProbe } from "../../health/probes.ts";
import { ignoreUserError } from "../../shared/errors.ts";
import type { ClusterLock } from "../ports/cluster-lock.ts";

/** Stores a result. This process knows it from then on, even after a failure. @throws UserError from Kubernetes */
export type SaveInstallResult = (node: Node, result: InstallResult, abortable: Abortable) => Promise<void>;

/** Wraps the ports that read nodes. An install without a known result keeps the state `started`. */
export function trackInstallResults<Nodes extends NodeProbe>(
  { nodes, liveNodes }: { readonly nodes: Nodes; readonly liveNodes: LiveNodes },
  lock: Pick<ClusterLock, "readMerges" | "saveMerges">,
): { readonly nodes: Nodes; readonly liveNodes: LiveNodes; readonly saveInstallResult: SaveInstallResult } {
  const known = new Map<string, InstallResult["state"]>();
  const final = new Set<string>();
  let hasRead = false;
  let lastSave: Promise<unknown> = Promise.resolve();

  async function withResult<Facts extends BootFacts>({ address }: Node, facts: Facts, abortable: Abortable) {
    const { install } = facts;
    if (install?.state !== "started" || install.isDamaged) return facts;

    const key = keyOf(address, install);
    if (!known.has(key) && !final.has(key)) {
      await readResults(abortable).catch(ignoreUserError);
      // After the reboot, an install can't get a result anymore.
      if (pendingInstall(facts) === undefined) final.add(key);
    }

    const state = known.get(key);
    if (state === "installed") return { ...facts, install: { ...install, state } };

    const risk: InstallRecord["risk"] = state ?? (hasRead ? undefined : "result-unreadable");
    return { ...facts, install: { ...install, risk } };
  }

  async function readResults(abortable: Abortable): Promise<void> {
    const { installs = {} } = await lock.readMerges(abortable);
    for (const [address, result] of Object.entries(installs)) known.set(keyOf(address, result), result.state);
    hasRead = true;
  }

  const observe: NodeProbe["observe"] = async (node, abortable) => {
    const reading = await nodes.observe(node, abortable);
    return reading.kind === "read" ? { ...reading, facts: await withResult(node, reading.facts, abortable) } : reading;
  };
  const read: LiveNodes["read"] = async (node, abortable) => {
    const reading = await liveNodes.read(node, abortable);
    return reading.kind === "read" ? { ...reading, live: await withResult(node, reading.live, abortable) } : reading;
  };

  const saveInstallResult: SaveInstallResult = ({ address }, result, abortable) => {
    known.set(keyOf(address, result), result.state);
    // The nodes of a batch share one record, so they take turns.
    const save = lastSave.then(async () => {
      const { installs } = await lock.readMerges(abortable);
      await lock.saveMerges({ installs: { ...installs, [address]: result } }, abortable);
    });
    lastSave = save.catch(() => undefined);
    return save;
  };

  // `access` is a getter, because the talosconfig can be renewed.
  const tracked = {
    ...nodes,
    observe,
    get access() {
      return nodes.access;
    },
  };
  return { nodes: tracked, liveNodes: { read }, saveInstallResult };
}

const keyOf = (address: string, { startedAt }: Pick<InstallResult, "startedAt">): string => `${address} ${startedAt}`;
