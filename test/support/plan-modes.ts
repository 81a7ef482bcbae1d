/** A small cluster with secrets, and the plans of a change to it. */
import { chooseCluster } from "../../src/desired/cluster/choose-cluster.ts";
import type { RepositoryFiles } from "../../src/desired/cluster/repository-files.ts";
import type { SecretStore } from "../../src/desired/secrets/secret-store.ts";
import { readSettings } from "../../src/desired/settings/read-settings.ts";
import type { LiveNodes } from "../../src/diff/live-nodes.ts";
import { type PlanRequest, planChanges } from "../../src/plan/plan-changes.ts";
import { encodeMachineConfig } from "../../src/talos/tree/machine-config.ts";
import { memoryFiles } from "./memory-files.ts";

type Files = Readonly<Record<string, string>>;

export const caKey = btoa("-----BEGIN KEY----- of the Talos CA");
const values: Files = {
  "ak://talos/CA_KEY": caKey,
  "ak://talos/CA": btoa("-----BEGIN CERTIFICATE----- of another CA"),
  "ak://talos/TOKEN": "abcdef.0123456789abcdef",
  "ak://talos/PASSWORD": "correct-horse-battery",
  "ak://talos/REGISTRY": "registry.corp.example",
  "ak://item-4711": caKey,
};

const settings = {
  config: { base: "{role}.yaml", patches: ["patch.yaml", "{node}.yaml"] },
  nodes: { m1: { role: "controlplane", address: "192.0.2.1" }, w1: { role: "worker", address: "192.0.2.2" } },
  operations: { mayBeOff: ["w1"] },
  jobs: [{ file: ".github/rotate-secret.yaml", when: "before" }],
};

export const config = (type: string, more = "") => `version: v1alpha1
machine:
  type: ${type}
  token: ak://talos/TOKEN
${more}cluster:
  controlPlane: { endpoint: "https://192.0.2.10:6443" }
`;
const repository: Files = {
  "controlplane.yaml": config("controlplane", "  ca: { key: ak://talos/CA_KEY }\n"),
  "worker.yaml": config("worker"),
  ...Object.fromEntries(["patch.yaml", "m1.yaml", "w1.yaml"].map((file) => [file, "machine: {}"])),
};

/** A SOPS file of these tests is its one value. */
function openStores(head: RepositoryFiles): readonly SecretStore[] {
  const read: SecretStore["read"] = (references, { files = head }) =>
    Promise.all(
      references.map(async ({ text, path }) => {
        const value = values[text] ?? (await files.read(path.replace(/#.*/, ""))) ?? "some other value";
        return { kind: "found", value } as const;
      }),
    );
  return ["ak", "ref+sops"].map((scheme) => ({ scheme, read }));
}

const signal = new AbortController().signal;

async function plan(
  files: RepositoryFiles,
  request: Partial<PlanRequest>,
  liveNodes?: LiveNodes,
  hidesLiveOnlyText = false,
) {
  const text = JSON.stringify({ clusters: { main: settings } });
  const cluster = chooseCluster(await readSettings(memoryFiles({ ".github/talos-chatops.yaml": text }), {}), {});
  const openAccess = liveNodes && (async () => ({ liveNodes, stores: openStores(files), close: () => undefined }));
  return planChanges(
    { cluster, files, selectors: ["all"], command: "diff", ...request },
    { openAccess, hidesLiveOnlyText },
    { signal },
  );
}

/** Returns nodes that run these files. */
async function running(files: RepositoryFiles, off?: string): Promise<LiveNodes> {
  const silent = { kind: "problem", problem: { kind: "unreachable", message: "off" } } as const;
  const { configs } = await plan(files, {}, { read: async () => silent });
  const facts = { version: "v1.13.8", platform: "metal", extensions: [], secureBoot: false };
  return {
    async read({ name }) {
      const desired = configs.find((node) => node.name === name)?.desired;
      if (desired?.config === undefined || name === off) return silent;
      const config = Buffer.from(encodeMachineConfig(desired.config, { secrets: "reveal" }));
      return { kind: "read", live: { ...facts, hostname: name, config } };
    },
  };
}

export const modes = ["pull request", "merged", "offline"] as const;

/** Plans a change in one of the three ways. In the live ones, the nodes run the base. */
export async function diff(
  mode: (typeof modes)[number],
  inHead: Files,
  inBase: Files = {},
  { off = "", only = "all", hidesLiveOnlyText = false } = {},
) {
  const [base, head] = [
    memoryFiles({ ...repository, ...inBase }),
    memoryFiles({ ...repository, ...inBase, ...inHead }),
  ];
  if (mode === "offline") return (await plan(head, { base })).safe;

  const proposal =
    mode === "pull request" ? { defaultBranch: base, marksPending: true, changedPaths: Object.keys(inHead) } : {};
  return (await plan(head, { ...proposal, selectors: [only] }, await running(base, off), hidesLiveOnlyText)).safe;
}
