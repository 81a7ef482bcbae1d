/** Plans the secrets that the workflows need in each environment. `setup` never replaces an existing secret. */

import pMap from "p-map";
import { listEnvironmentSecrets, listSecretNames, writeSecret } from "../../adapters/github/configure-repository.ts";
import { readEnvironmentRules } from "../../adapters/github/environment.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { credentialsOf } from "../../desired/cluster/runner-needs.ts";
import { UserError } from "../../shared/errors.ts";
import { testUrl } from "../doctor/examine-notifications.ts";
import { findingsOf } from "../doctor/finding.ts";
import type { CommandCall } from "../terminal/command.ts";
import type { Repository } from "../terminal/open-repository.ts";
import { type Creation, secretCreation } from "./creation.ts";
import { askCredential, type Credential } from "./credentials/ask-credential.ts";
import type { CredentialContext } from "./credentials/try-credential.ts";
import { findIssuer, workflowAccess } from "./find-issuer.ts";
import { environmentsOf } from "./plan-environments.ts";
import type { SetupLayout } from "./plan-settings.ts";
import { type Runner, tailscaleSecrets } from "./runner.ts";
import { hasEnvironments, type SetupState } from "./setup-state.ts";
import type { SetupStep } from "./setup-step.ts";
import type { Exposure } from "./why-unguarded.ts";

/** A place for secrets: an environment, or the repository if the GitHub plan has no environments. */
export interface Place {
  readonly environment: string | undefined;
  /** The names of the existing secrets. Undefined if the token can't list them. */
  readonly existing: readonly string[] | undefined;
}

/** How to store a secret in some places. */
interface SecretTarget {
  /** The names of the places, joined for use in a message. */
  readonly where: string;
  readonly page: string;
  /** Stores the secret in every place. Undefined if the user has to store the secret manually. */
  readonly store: ((value: string) => Promise<void>) | undefined;
}

interface MissingSecret extends SecretTarget {
  readonly name: string;
  readonly creates: readonly Creation[];
}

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
  const missing = neededSecrets(layout, runner).flatMap((name): readonly MissingSecret[] => {
    const lacking = places.filter(({ existing }) => !existing?.includes(name));
    const creates = lacking.map(({ environment }) => secretCreation(name, environment));
    return lacking.length === 0 ? [] : [{ ...secretTargetFor(call, state, name, lacking), name, creates }];
  });

  const steps: SetupStep[] = [];
  for (const parts of Map.groupBy(missing, credentialOf).values())
    steps.push(...(await planCredential(parts, { call, state, layout })));
  return steps;
}

/** Returns the key that groups secrets into credentials. The Akeyless access ID and key must be tested together. */
function credentialOf({ name }: MissingSecret): string {
  return name.startsWith("AKEYLESS_") ? "AKEYLESS" : name;
}

/** Returns a manual step to protect the secrets, which replaces a step that would store a secret unsafely. */
export function planGuarding({ reason, hint }: Exposure): SetupStep {
  return { title: `Protect the secrets first, because ${reason}`, manual: hint };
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

/** Prepares to store a secret in these places. Storing is manual if the token can't list the secrets of one of them. */
export function secretTargetFor(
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

async function planCredential(
  parts: readonly MissingSecret[],
  context: CredentialContext,
): Promise<readonly SetupStep[]> {
  const { call, state, layout } = context;
  const [first] = parts;
  if (first?.name === "TALOSCONFIG") return [await planTalosconfig(call, state.local, layout.clusters, first)];

  const storableNames = parts.filter(({ store }) => store).map(({ name }) => name);
  const credential = await askCredential(storableNames, context);
  return parts.map((part) => planSecret(part, credential, context));
}

/** Plans to store one secret. A credential that failed its test isn't stored, as `setup` would never replace it. */
function planSecret(
  secret: MissingSecret,
  { values, sources, result }: Credential,
  { call, layout }: CredentialContext,
): SetupStep {
  const { name, where, page, store, creates } = secret;
  const step = { title: `Create the secret ${name} in ${where}`, manual: `Open ${page}.`, creates };
  if (!store) return step;

  const value = values[name];
  const manualStep = { ...step, manual: `Set $${name} and run setup again, or open ${page}.` };
  if (value === undefined) return manualStep;
  if (result?.kind === "fails") {
    const finding = findingsOf("credentials").error(
      "secret_store_failed",
      `${name} wasn't stored. ${result.reason}`,
      result.hint,
    );
    return { ...manualStep, verify: async () => [finding] };
  }

  const facts = [
    sources[name] && `from ${sources[name]}`,
    result?.kind === "works" && `tested for ${result.node}`,
  ].filter(Boolean);
  return {
    ...step,
    brief: [`Create secrets in ${where}`, facts.length > 0 ? `${name} (${facts.join(", ")})` : name],
    details: result?.reason
      ? [`${name} ${result.kind === "untried" ? "was not tested" : "can't read every secret"}: ${result.reason}.`]
      : [],
    apply: () => store(value),
    // This only tests a secret that holds the URL of a notification target.
    verify: () => testUrl({ ...call, environment: { ...call.environment, [name]: value } }, name, layout.clusters),
  };
}

async function planTalosconfig(
  call: CommandCall,
  local: Repository,
  clusters: readonly Cluster[],
  { where, page, store, creates }: MissingSecret,
): Promise<SetupStep> {
  const step = {
    creates,
    title: `Create the secret TALOSCONFIG in ${where}`,
    manual: `Run talos-chatops talosconfig --role os:admin --hours ${workflowAccess.hours}, and paste that file into ${page}.`,
  };
  if (!store) return step;

  const manual = whyNoContexts(call, clusters, "setup");
  if (manual) return { ...step, manual };

  try {
    const issuers = await Promise.all(clusters.map((cluster) => findIssuer(call, local, cluster)));
    const brief = [`Create secrets in ${where}`, "TALOSCONFIG (os:admin, valid for one year)"] as const;
    const issueAll = () => pMap(issuers, async ({ cluster, issue }) => [cluster, (await issue()).entry] as const);
    const apply = async () => store(formatContexts(await issueAll()));
    return { ...step, brief, apply };
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return { ...step, details: [`${error.message}.`] };
  }
}

/** Returns a hint if the clusters can't share one talosconfig, and otherwise undefined. */
export function whyNoContexts(call: CommandCall, clusters: readonly Cluster[], command: string): string | undefined {
  if (clusters.length <= 1) return undefined;
  if (clusters.some(({ context }) => context === undefined)) {
    return `Give each cluster a context in the settings, then run ${command} again.`;
  }
  if (call.options.text("context")) return `Run ${command} again without --context, so that each cluster uses its own.`;
  return undefined;
}

/**
 * Formats the value of the TALOSCONFIG secret, with each cluster's context under the name from the settings.
 *
 * The value is a single line, because the runner masks each line of a secret in all logs, even `endpoints:`.
 */
export function formatContexts(entries: readonly (readonly [Cluster, object])[]): string {
  const contexts = entries.map(([cluster, entry]) => [cluster.context ?? cluster.name, entry] as const);
  return JSON.stringify({ context: contexts[0]?.[0], contexts: Object.fromEntries(contexts) });
}
