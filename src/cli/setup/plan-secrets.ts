/** The repository secrets that the workflows need. An existing secret is never replaced. */
import { parse, stringify } from "yaml";
import { listSecretNames, writeSecret } from "../../adapters/github/configure-repository.ts";
import type { TalosConnection } from "../../adapters/talos/connect-talos.ts";
import type { Cluster, Node } from "../../cluster/cluster.ts";
import { identifyNodes } from "../../config/identify-nodes.ts";
import { UserError } from "../../errors.ts";
import { openTalos } from "../../open-cluster.ts";
import { probeNodes } from "../doctor/examine-talos.ts";
import type { CommandCall } from "../io/command.ts";
import { clusterOptions, openContext, type Repository } from "../io/open-repository.ts";
import type { Layout } from "./plan-settings.ts";
import type { SetupState } from "./setup-state.ts";
import type { SetupStep } from "./setup-step.ts";

type Store = (name: string, value: string) => Promise<void>;

const page = "Settings, Secrets and variables, Actions";

/** No lesser role can read a machine config. */
const access = { roles: ["os:admin"], hours: 365 * 24 } as const;

export async function planSecrets(
  call: CommandCall,
  { remote, local }: SetupState,
  { clusters, usesSops }: Layout,
): Promise<readonly SetupStep[]> {
  if (call.options.isOff("secrets")) return [];
  const listed = remote && (await listSecretNames(remote.github, call));
  const existing = listed?.kind === "found" ? listed.value : undefined;
  const store: Store | undefined =
    remote && existing && ((name, value) => writeSecret(remote.github, name, value, call));
  const needed = [...new Set(clusters.flatMap(credentialsOf)), ...(usesSops ? ["SOPS_AGE_KEY"] : [])];
  const missing = needed.filter((name) => !existing?.includes(name));
  return [
    ...(existing?.includes("TALOSCONFIG") ? [] : [await planTalosconfig(call, local, clusters, store)]),
    ...missing.map((name) => planCredential(name, call.environment[name], store)),
    ...planRunnerNeeds(clusters),
  ];
}

function credentialsOf({ secrets: { akeyless, onepassword, commands }, snapshots }: Cluster): readonly string[] {
  const needs = {
    AKEYLESS_ACCESS_ID: akeyless && !akeyless.accessId,
    AKEYLESS_ACCESS_KEY: akeyless && akeyless.accessType !== "github",
    OP_CONNECT_TOKEN: onepassword,
    OP_SERVICE_ACCOUNT_TOKEN: commands["op"] ?? commands["ref+op"],
    S3_ACCESS_KEY_ID: snapshots.s3,
    S3_SECRET_ACCESS_KEY: snapshots.s3,
  };
  return Object.entries(needs).flatMap(([name, isNeeded]) => (isNeeded ? [name] : []));
}

function planCredential(name: string, value: string | undefined, store: Store | undefined): SetupStep {
  const step = { title: `Create the secret ${name}`, manual: `Open ${page}.` };
  if (!store) return step;
  if (!value) return { ...step, manual: `Set $${name} and run setup again, or open ${page}.` };
  return { ...step, title: `${step.title} from $${name}`, apply: () => store(name, value) };
}

function planRunnerNeeds(clusters: readonly Cluster[]): readonly SetupStep[] {
  const needs = clusters.flatMap(({ secrets: { commands, environment = [] } }) => [
    ...Object.values(commands).map(([program]) => `the program ${program}`),
    ...environment.map((name) => `$${name}`),
  ]);
  return needs.length === 0
    ? []
    : [{ title: `Check that the runner has ${[...new Set(needs)].join(", ")}`, manual: "See docs/secrets.md." }];
}

async function planTalosconfig(
  call: CommandCall,
  local: Repository,
  clusters: readonly Cluster[],
  store: Store | undefined,
): Promise<SetupStep> {
  const step = {
    title: "Create the secret TALOSCONFIG",
    manual: `Run talos-chatops talosconfig --role os:admin --hours ${access.hours}, and paste that file into ${page}.`,
  };
  if (!store) return step;
  if (clusters.length > 1 && clusters.some(({ context }) => context === undefined)) {
    return { ...step, manual: "Give each cluster a context in the settings, then run setup again." };
  }
  try {
    const issuers = await Promise.all(clusters.map((cluster) => findIssuer(call, local, cluster)));
    const details = [
      "A new certificate, valid for one year. Its role is os:admin: no lesser role can read a machine config.",
      "Everyone who can push a branch can read secrets. To keep them on the runner instead, use --no-secrets.",
    ];
    const apply = async () => {
      const contexts = await Promise.all(issuers.map((issue) => issue()));
      await store("TALOSCONFIG", stringify({ context: contexts[0]?.[0], contexts: Object.fromEntries(contexts) }));
    };
    return { ...step, details, apply };
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return { ...step, details: [`${error.message}.`] };
  }
}

/** @returns a function that issues the cluster's context, under the name that the settings use */
async function findIssuer(call: CommandCall, local: Repository, cluster: Cluster) {
  const context = call.options.text("context");
  const withTalos = async <Result>(work: (talos: TalosConnection) => Promise<Result>) => {
    const talos = await openTalos({ ...cluster, ...(context && { context }) }, clusterOptions(call, local));
    return work(talos).finally(() => talos.close());
  };
  const nodes = (await identifyNodes(cluster, await openContext(call, cluster, local))).filter(
    (node): node is Node => !("error" in node) && node.role === "controlplane",
  );
  const answers = await withTalos((talos) => probeNodes(talos, nodes, call));
  const node = nodes.find((_, index) => answers[index]?.problem === undefined);
  if (node === undefined)
    throw new UserError(`No control plane node of ${cluster.name} is reachable from here`, { code: "unreachable" });
  return async () => {
    const issued = parse((await withTalos((talos) => talos.issueTalosconfig(node, access, call))).text);
    return [cluster.context ?? cluster.name, issued.contexts[issued.context]] as const;
  };
}
