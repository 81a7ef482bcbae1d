/** Finds out whether a node's active config differs from the one on its disk. */
import { createClient } from "@connectrpc/connect";
import type { NodeFacts } from "../../../health/observation.ts";
import { hasFeature } from "../../../talos/releases.ts";
import { MachineService } from "../proto/machine/machine_pb.ts";
import { type ApiCall, type CallTalosApi, ifPresent, listResources } from "./query-node.ts";

type StagedConfig = Pick<NodeFacts, "stagedConfig" | "lastSave">;

/**
 * Detects a config that is staged or in try mode, and returns an ID for the last time that a config was saved.
 *
 * Until a config is saved in this boot, Talos doesn't show the config on disk. Only a try or a rollback increments the
 * active config's version from 1 then, so an even version means a pending try, unless tries have overlapped. Two of
 * those reach version 3, and end in a single rollback to version 4. Only machined's log tells these cases apart.
 * See Talos v1.14.9, internal/app/machined/pkg/{controllers/config/acquire,runtime/v1alpha1/v1alpha1_runtime}.go.
 */
export async function readStagedConfig(
  callApi: CallTalosApi,
  system: Promise<Pick<NodeFacts, "version">>,
): Promise<StagedConfig> {
  const configs = await ifPresent(callApi(configsCall));
  if (configs === undefined) return { stagedConfig: false };
  if (configs.kind === "saved") return { stagedConfig: configs.differs, lastSave: configs.lastSave };

  const needsLog = configs.activeVersion >= 3 && hasFeature((await system).version, "reverts-overlapping-tries");
  const isTrying = needsLog ? await ifPresent(callApi(pendingTryCall)) : undefined;
  return { stagedConfig: isTrying ?? configs.activeVersion % 2 === 0 };
}

type Configs =
  | { readonly kind: "saved"; readonly differs: boolean; readonly lastSave: string }
  | { readonly kind: "unsaved"; readonly activeVersion: number };

const configsCall: ApiCall<Configs> = {
  action: "read the machine config",
  run: async (transport, options) => {
    const kind = { namespace: "config", type: "MachineConfigs.config.talos.dev" };
    const resources = await listResources(transport, kind, options);
    const active = resources.find(({ metadata }) => metadata?.id === "v1alpha1");
    const persistent = resources.find(({ metadata }) => metadata?.id === "persistent");
    const running = active?.spec?.protoSpec;
    const saved = persistent?.spec?.protoSpec;
    if (saved === undefined) return { kind: "unsaved", activeVersion: Number(active?.metadata?.version) };

    // Resource versions restart with each boot, so add the creation time.
    const lastSave = `${persistent?.metadata?.version} ${persistent?.metadata?.created?.seconds}`;
    return { kind: "saved", differs: running !== undefined && Buffer.compare(running, saved) !== 0, lastSave };
  },
};

const tryLine = "apply config request: mode try";
const rollbackLine = "rolling back the configuration";

/** Checks whether machined has logged a try after its last rollback. Undefined if its log no longer has either. */
const pendingTryCall: ApiCall<boolean | undefined> = {
  action: "read the log of machined",
  run: async (transport, options) => {
    const request = { namespace: "system", id: "machined", tailLines: -1 };
    let isTrying: boolean | undefined;
    let text = "";
    for await (const { bytes } of createClient(MachineService, transport).logs(request, options)) {
      // A line can span two chunks.
      text = text.slice(-rollbackLine.length) + Buffer.from(bytes).toString();
      const [lastTry, lastRollback] = [text.lastIndexOf(tryLine), text.lastIndexOf(rollbackLine)];
      if (lastTry >= 0 || lastRollback >= 0) isTrying = lastTry > lastRollback;
    }
    return isTrying;
  },
};
