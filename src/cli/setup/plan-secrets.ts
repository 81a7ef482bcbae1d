/** The secrets that the workflows need, in each environment. `setup` never replaces an existing secret. */

import { parse } from "yaml";
import { listEnvironmentSecrets, listSecretNames, writeSecret } from "../../adapters/github/configure-repository.ts";
import { readEnvironmentRules } from "../../adapters/github/environment.ts";
import type { TalosConnection } from "../../adapters/talos/connect-talos.ts";
import type { Cluster, Node } from "../../desired/cluster/cluster.ts";
import { hasConfigs } from "../../desired/cluster/require-configs.ts";
import { identifyNodes } from "../../desired/layouts/identify-nodes.ts";
import { openTalos } from "../../open-cluster.ts";
import { UserError } from "../../shared/errors.ts";
import { testUrl } from "../doctor/examine-notifications.ts";
import { probeNodes } from "../doctor/examine-talos.ts";
import type { CommandCall } from "../terminal/command.ts";
import { askSecret, canAsk } from "../terminal/confirm.ts";
import { clusterOptions, openContext, type Repository } from "../terminal/open-repository.ts";
import { secretCreation } from "./creation.ts";
import { environmentsOf } from "./plan-environments.ts";
import type { SetupLayout } from "./plan-settings.ts";
import { type Runner, tailscaleSecrets } from "./runner.ts";
import { hasEnvironments, type SetupState } from "./setup-state.ts";
import type { SetupStep } from "./setup-step.ts";
import type { Exposure } from "./why-unguarded.ts";

/** An environment, or the repository if the GitHub plan has none. */
interface Place {
  readonly environment: string | undefined;
  /** Undefined if the token can't tell. */
  readonly existing: readonly string[] | undefined;
}

/** How to store a secret in some places. */
interface SecretTarget {
  /** The names of the places. */
  readonly where: string;
  readonly page: string;
  /** Undefined if only you can store it. */
  readonly store: ((value: string) => Promise<void>) | undefined;
}

/** The certificate of the workflows. No lesser role can read a machine config. */
export const workflowAccess = { roles: ["os:admin"], hours: 365 * 24 } as const;

/** Lists the names of the secrets that the settings and the runner need. */
export function neededSecrets({ clusters, usesSops }: SetupLayout, runner: Runner | undefined): readonly string[] {
  const names = new Set(["TALOSCONFIG", ...clusters.flatMap(credentialsOf)]);
  if (usesSops) names.add("SOPS_AGE_KEY");
  return [...names, ...(runner?.kind === "tailscale" ? tailscaleSecrets : [])];
}

/** Plans the missing secrets. These steps must follow those that limit the environments to the default branch. */
export async function planSecrets(
  call: CommandCall,
  state: SetupState,
  layout: SetupLayout,
  { runner, exposure }: { readonly runner: Runner; readonly exposure: Exposure | undefined },
): Promise<readonly SetupStep[]> {
  if (call.options.isOff("secrets")) return [];
  if (exposure) return [planGuarding(exposure)];

  const places = await listPlaces(call, state, layout);
  const steps: SetupStep[] = [];
  for (const name of neededSecrets(layout, runner)) {
    const lacking = places.filter(({ existing }) => !existing?.includes(name));
    if (lacking.length === 0) continue;

    const secret = describeSecret(call, state, name, lacking);
    const creates = lacking.map(({ environment }) => secretCreation(name, environment));
    const step =
      name === "TALOSCONFIG"
        ? await planTalosconfig(call, state.local, layout.clusters, secret)
        : await planCredential(call, name, layout.clusters, secret);
    steps.push({ ...step, creates });
  }
  return [...steps, ...planRunnerNeeds(layout.clusters)];
}

/** Returns the step that is left to you, in place of one that would store a secret where a writer can read it. */
export function planGuarding({ reason, hint }: Exposure): SetupStep {
  return { title: `Guard the secrets first, because ${reason}`, manual: hint };
}

/** Lists the places for secrets, with the names of the secrets that each has. */
export function listPlaces(
  call: CommandCall,
  state: SetupState,
  layout: Pick<SetupLayout, "clusters">,
): Promise<readonly Place[]> {
  const environments = hasEnvironments(state) ? environmentsOf(layout) : [undefined];
  return Promise.all(
    environments.map(async (environment) => ({ environment, existing: await listExisting(call, state, environment) })),
  );
}

async function listExisting(call: CommandCall, { remote }: SetupState, environment: string | undefined) {
  if (remote === undefined) return undefined;

  const { github } = remote;
  const rules = environment === undefined ? undefined : await readEnvironmentRules(github, environment, call);
  if (rules?.kind === "missing") return [];
  if (rules?.kind === "forbidden") return undefined;

  const listed = environment
    ? await listEnvironmentSecrets(github, environment, call)
    : await listSecretNames(github, call);
  return listed.kind === "found" ? listed.value : undefined;
}

/** Describes how to store a secret in these places. */
export function describeSecret(
  call: CommandCall,
  { remote }: SetupState,
  name: string,
  places: readonly Place[],
): SecretTarget {
  const where = places.map(({ environment }) => environment ?? "the repository").join(" and ");
  const page = places[0]?.environment ? "Settings, Environments" : "Settings, Secrets and variables, Actions";
  if (remote === undefined || places.some(({ existing }) => !existing)) return { where, page, store: undefined };

  const store = async (value: string) => {
    for (const { environment } of places) await writeSecret(remote.github, { name, value, environment }, call);
  };
  return { where, page, store };
}

/** Only configs refer to a secret store. */
function storesOf(cluster: Cluster): Cluster["secrets"] {
  return hasConfigs(cluster) ? cluster.secrets : { commands: {} };
}

function credentialsOf(cluster: Cluster): readonly string[] {
  const { snapshots, permissions, notifications = [] } = cluster;
  const { akeyless, onepassword, commands } = storesOf(cluster);
  const needs = {
    TEAM_TOKEN: permissions.some(({ teams = [] }) => teams.length > 0),
    AKEYLESS_ACCESS_ID: akeyless && !akeyless.accessId,
    AKEYLESS_ACCESS_KEY: akeyless && akeyless.accessType !== "github",
    OP_CONNECT_TOKEN: onepassword,
    OP_SERVICE_ACCOUNT_TOKEN: commands["op"] ?? commands["ref+op"],
    S3_ACCESS_KEY_ID: snapshots.s3,
    S3_SECRET_ACCESS_KEY: snapshots.s3,
  };
  const urls = notifications.flatMap(({ address }) => ("secret" in address ? [address.secret] : []));
  return [...Object.entries(needs).flatMap(([name, isNeeded]) => (isNeeded ? [name] : [])), ...urls];
}

/** Takes the value from the variable of the same name, or else asks for it. */
async function planCredential(
  call: CommandCall,
  name: string,
  clusters: readonly Cluster[],
  { where, page, store }: SecretTarget,
): Promise<SetupStep> {
  const step = { title: `Create the secret ${name} in ${where}`, manual: `Open ${page}.` };
  if (!store) return step;

  const exported = call.environment[name];
  const asks = canAsk(call) && !call.options.flag("yes") && !call.options.flag("dryRun");
  const value = exported || (asks && (await askForValue(call, name)));
  if (!value) return { ...step, manual: `Set $${name} and run setup again with the same answers, or open ${page}.` };

  const verify = () => testUrl({ ...call, environment: { ...call.environment, [name]: value } }, name, clusters);
  return { ...step, title: exported ? `${step.title} from $${name}` : step.title, apply: () => store(value), verify };
}

async function askForValue(call: CommandCall, name: string): Promise<string> {
  for (;;) {
    const value = await askSecret(call, `Paste ${name} (hidden), or press Enter to skip: `);
    if (value === "" || !name.endsWith("_URL") || /^https?:\/\/./.test(value)) return value;
    call.output.say("Paste the whole URL, with https:// in front.");
  }
}

function planRunnerNeeds(clusters: readonly Cluster[]): readonly SetupStep[] {
  const needs = clusters
    .map(storesOf)
    .flatMap(({ commands, environment = [] }) => [
      ...Object.values(commands).map(([program]) => `the program ${program}`),
      ...environment.map((name) => `$${name}`),
    ]);
  if (needs.length === 0) return [];

  return [
    {
      title: `Check that the runner has ${[...new Set(needs)].join(", ")}`,
      manual:
        "If it doesn't, add a first step that provides them to the jobs plan, operate and drift. See docs/guides/secrets.md.",
    },
  ];
}

async function planTalosconfig(
  call: CommandCall,
  local: Repository,
  clusters: readonly Cluster[],
  { where, page, store }: SecretTarget,
): Promise<SetupStep> {
  const step = {
    title: `Create the secret TALOSCONFIG in ${where}`,
    manual: `Run talos-chatops talosconfig --role os:admin --hours ${workflowAccess.hours}, and paste that file into ${page}.`,
  };
  if (!store) return step;

  const manual = whyNoContexts(call, clusters, "setup");
  if (manual) return { ...step, manual };

  try {
    const issuers = await Promise.all(clusters.map((cluster) => findIssuer(call, local, cluster)));
    const details = [
      "A new certificate, valid for one year. Its role is os:admin: no lesser role can read a machine config.",
    ];
    const apply = async () => store(formatContexts(await Promise.all(issuers.map((issue) => issue()))));
    return { ...step, details, apply };
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return { ...step, details: [`${error.message}.`] };
  }
}

/** Says what to do if the clusters can't share one talosconfig. Returns undefined if they can. */
export function whyNoContexts(call: CommandCall, clusters: readonly Cluster[], command: string): string | undefined {
  if (clusters.length <= 1) return undefined;
  if (clusters.some(({ context }) => context === undefined)) {
    return `Give each cluster a context in the settings, then run ${command} again.`;
  }
  if (call.options.text("context")) return `Run ${command} again without --context, so that each cluster uses its own.`;
  return undefined;
}

/**
 * Writes the value of the secret TALOSCONFIG, with each cluster's context under the name that the settings use.
 *
 * It is one line, because the runner masks each line of a secret in all logs, also `endpoints:`.
 */
export function formatContexts(entries: readonly (readonly [Cluster, object])[]): string {
  const contexts = entries.map(([cluster, entry]) => [cluster.context ?? cluster.name, entry] as const);
  return JSON.stringify({ context: contexts[0]?.[0], contexts: Object.fromEntries(contexts) });
}

/**
 * Finds a reachable control plane node that can issue a talosconfig.
 *
 * @returns a function that issues the cluster's context
 */
async function findIssuer(call: CommandCall, local: Repository, cluster: Cluster) {
  const context = call.options.text("context");
  const target = context ? { ...cluster, context } : cluster;
  const withTalos = async <Result>(work: (talos: TalosConnection) => Promise<Result>) => {
    const talos = await openTalos(target, clusterOptions(call, local));
    return work(talos).finally(() => talos.close());
  };

  const identified = await identifyNodes(cluster, await openContext(call, cluster, local));
  const nodes = identified.filter((node): node is Node => !("error" in node) && node.role === "controlplane");
  const answers = await withTalos((talos) => probeNodes(talos, nodes, call));
  const node = nodes.find((_, index) => answers[index]?.problem === undefined);
  if (node === undefined)
    throw new UserError(`No control plane node of the cluster ${cluster.name} is reachable from here`, {
      code: "unreachable",
    });

  return async () => {
    const { text } = await withTalos((talos) => talos.issueTalosconfig(node, workflowAccess, call));
    const issued = parse(text);
    return [cluster, issued.contexts[issued.context]] as const;
  };
}
