/** The secrets that the workflows need, in each environment. An existing secret is never replaced. */
import { parse } from "yaml";
import { listEnvironmentSecrets, listSecretNames, writeSecret } from "../../adapters/github/configure-repository.ts";
import { readEnvironmentRules } from "../../adapters/github/environment.ts";
import type { TalosConnection } from "../../adapters/talos/connect-talos.ts";
import type { Cluster, Node } from "../../cluster/cluster.ts";
import { identifyNodes } from "../../config/identify-nodes.ts";
import { openTalos } from "../../open-cluster.ts";
import { UserError } from "../../shared/errors.ts";
import type { CommandCall } from "../../terminal/command.ts";
import { clusterOptions, openContext, type Repository } from "../../terminal/open-repository.ts";
import { probeNodes } from "../doctor/examine-talos.ts";
import { secretCreation } from "./creation.ts";
import { environmentsOf } from "./plan-environments.ts";
import type { SetupLayout } from "./plan-settings.ts";
import { hasEnvironments, type SetupState } from "./setup-state.ts";
import type { SetupStep } from "./setup-step.ts";

/** An environment, or the repository if the GitHub plan has none. */
interface Place {
  readonly environment: string | undefined;
  /** Undefined if the token can't tell. */
  readonly existing: readonly string[] | undefined;
}

/** A secret that some places lack. */
interface MissingSecret {
  readonly title: string;
  readonly page: string;
  /** Undefined if only you can store it. */
  readonly store: ((value: string) => Promise<void>) | undefined;
}

/** No lesser role can read a machine config. */
const access = { roles: ["os:admin"], hours: 365 * 24 } as const;

/** Lists the names of the secrets that the settings need. */
export function neededSecrets({ clusters, usesSops }: SetupLayout): readonly string[] {
  const names = new Set(["TALOSCONFIG", ...clusters.flatMap(credentialsOf)]);
  if (usesSops) names.add("SOPS_AGE_KEY");
  return [...names];
}

/** Plans the missing secrets. These steps must follow those that limit the environments to the default branch. */
export async function planSecrets(
  call: CommandCall,
  state: SetupState,
  layout: SetupLayout,
): Promise<readonly SetupStep[]> {
  if (call.options.isOff("secrets")) return [];

  const environments = hasEnvironments(state) ? environmentsOf(layout) : [undefined];
  const places = await Promise.all(
    environments.map(async (environment) => ({ environment, existing: await listExisting(call, state, environment) })),
  );

  const steps: SetupStep[] = [];
  for (const name of neededSecrets(layout)) {
    const lacking = places.filter(({ existing }) => !existing?.includes(name));
    if (lacking.length === 0) continue;

    const secret = describeMissing(call, state, name, lacking);
    const creates = lacking.map(({ environment }) => secretCreation(name, environment));
    const step =
      name === "TALOSCONFIG"
        ? await planTalosconfig(call, state.local, layout.clusters, secret)
        : planCredential(name, call.environment[name], secret);
    steps.push({ ...step, creates });
  }
  return [...steps, ...planRunnerNeeds(layout.clusters)];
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

function describeMissing(
  call: CommandCall,
  { remote }: SetupState,
  name: string,
  places: readonly Place[],
): MissingSecret {
  const title = `Create the secret ${name} in ${places.map(({ environment }) => environment ?? "the repository").join(" and ")}`;
  const page = places[0]?.environment ? "Settings, Environments" : "Settings, Secrets and variables, Actions";
  if (remote === undefined || places.some(({ existing }) => !existing)) return { title, page, store: undefined };

  const store = async (value: string) => {
    for (const { environment } of places) await writeSecret(remote.github, { name, value, environment }, call);
  };
  return { title, page, store };
}

function credentialsOf({
  secrets: { akeyless, onepassword, commands },
  snapshots,
  permissions,
  notifications = [],
}: Cluster): readonly string[] {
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

function planCredential(name: string, value: string | undefined, { title, page, store }: MissingSecret): SetupStep {
  const step = { title, manual: `Open ${page}.` };
  if (!store) return step;
  if (!value) return { ...step, manual: `Set $${name} and run setup again, or open ${page}.` };
  return { ...step, title: `${step.title} from $${name}`, apply: () => store(value) };
}

function planRunnerNeeds(clusters: readonly Cluster[]): readonly SetupStep[] {
  const needs = clusters.flatMap(({ secrets: { commands, environment = [] } }) => [
    ...Object.values(commands).map(([program]) => `the program ${program}`),
    ...environment.map((name) => `$${name}`),
  ]);
  if (needs.length === 0) return [];

  return [
    { title: `Check that the runner has ${[...new Set(needs)].join(", ")}`, manual: "See docs/guides/secrets.md." },
  ];
}

async function planTalosconfig(
  call: CommandCall,
  local: Repository,
  clusters: readonly Cluster[],
  { title, page, store }: MissingSecret,
): Promise<SetupStep> {
  const step = {
    title,
    manual: `Run talos-chatops talosconfig --role os:admin --hours ${access.hours}, and paste that file into ${page}.`,
  };
  if (!store) return step;
  if (clusters.length > 1 && clusters.some(({ context }) => context === undefined)) {
    return { ...step, manual: "Give each cluster a context in the settings, then run setup again." };
  }
  if (clusters.length > 1 && call.options.text("context")) {
    return { ...step, manual: "Run setup again without --context, so that each cluster uses its own." };
  }

  try {
    const issuers = await Promise.all(clusters.map((cluster) => findIssuer(call, local, cluster)));
    const details = [
      "A new certificate, valid for one year. Its role is os:admin: no lesser role can read a machine config.",
    ];
    const apply = async () => {
      const contexts = await Promise.all(issuers.map((issue) => issue()));
      // One line, because the runner masks each line of a secret in all logs, also `endpoints:`.
      await store(JSON.stringify({ context: contexts[0]?.[0], contexts: Object.fromEntries(contexts) }));
    };
    return { ...step, details, apply };
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return { ...step, details: [`${error.message}.`] };
  }
}

/**
 * Finds a reachable control plane node that can issue a talosconfig.
 *
 * @returns a function that issues the cluster's context, under the name that the settings use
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
    throw new UserError(`No control plane node of ${cluster.name} is reachable from here`, { code: "unreachable" });

  return async () => {
    const { text } = await withTalos((talos) => talos.issueTalosconfig(node, access, call));
    const issued = parse(text);
    return [cluster.context ?? cluster.name, issued.contexts[issued.context]] as const;
  };
}
