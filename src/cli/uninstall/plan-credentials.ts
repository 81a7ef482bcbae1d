/**
 * Plans the removal of secrets and environments. A resource is deleted only if the receipt lists it (see
 * setup/receipt.ts) and no workflow that stays enabled uses it.
 */
import { parse } from "yaml";
import {
  deleteEnvironment,
  deleteSecret,
  type EnvironmentContents,
  listEnvironments,
  listRepositorySecrets,
  readEnvironmentContents,
} from "../../adapters/github/clean-repository.ts";
import { secretsEnvironment, type Workflow } from "../../adapters/github/read-workflow.ts";
import { environmentOfCreation, secretCreation } from "../setup/creation.ts";
import type { RemoteState } from "../setup/setup-state.ts";
import { readPlace, type SecretPlace, whyUnguarded } from "../setup/why-unguarded.ts";
import type { CommandCall } from "../terminal/command.ts";
import { isMaintained, isOnlyOurs } from "./plan-workflows.ts";
import { joinRemovals, notCreated, type Removal } from "./removal.ts";
import { type RemovalState, validSettings } from "./uninstall-state.ts";

export interface CredentialsRemoval extends Removal {
  /** A TALOSCONFIG secret exists on GitHub, whether or not it will be deleted. */
  readonly hasTalosconfig: boolean;
  /** Our environments that still contain a secret after the removal. */
  readonly environmentsWithSecrets: readonly SecretPlace[];
}

interface Planning {
  readonly call: CommandCall;
  readonly remote: RemoteState;
  /** The receipt lines of the resources that may be deleted. */
  readonly deletable: readonly string[];
  /** The workflows that can still run after `uninstall`. */
  readonly remainingWorkflows: readonly Workflow[];
}

interface Environment extends EnvironmentContents {
  readonly name: string;
}

const talosconfig = "TALOSCONFIG";
const snapshotKey = "TALOS_SNAPSHOT_KEY";

/**
 * Plans to delete the repository secrets, the environments and the environment secrets.
 *
 * @param deletable the receipt lines of the resources that may be deleted. `setup` passes only the unneeded resources,
 * but the whole receipt still determines which environments are ours.
 */
export async function planCredentials(
  call: CommandCall,
  state: RemovalState,
  remote: RemoteState,
  deletable = state.receipt,
): Promise<CredentialsRemoval> {
  const { workflows, allWorkflows } = state;
  const remainingWorkflows = allWorkflows.filter((workflow) => !isOnlyOurs(workflow));
  const planning = { call, remote, deletable, remainingWorkflows };
  const environments = await readEnvironments(call, state, remote);

  const ourNames = [talosconfig, snapshotKey, ...workflows.flatMap(({ secrets }) => secrets)];
  const repositorySecrets = (await listRepositorySecrets(remote.github, call)).filter(
    (name) => ourNames.includes(name) || deletable.includes(secretCreation(name, undefined)),
  );

  const parts = [
    ...repositorySecrets.map((name) => planSecret(name, undefined, planning)),
    ...environments.map((environment) => planEnvironment(environment, planning)),
  ];
  const environmentsWithSecrets = environments.filter(({ name, secrets }) =>
    secrets.some((each) => whySecretStays(each, name, planning)),
  );
  return {
    ...joinRemovals(parts),
    hasTalosconfig: [...repositorySecrets, ...environments.flatMap(({ secrets }) => secrets)].includes(talosconfig),
    environmentsWithSecrets: await Promise.all(
      environmentsWithSecrets.map(({ name }) => readPlace(call, remote, name)),
    ),
  };
}

/** Returns the name of an environment whose remaining secrets would be exposed without our branch protection. */
export function findEnvironmentNeedingRuleset(
  { environmentsWithSecrets }: CredentialsRemoval,
  { branch }: RemoteState,
  { trustsWriters }: { readonly trustsWriters: boolean },
): string | undefined {
  const unreviewed = { name: branch.name, isReviewed: false, trustsWriters };
  const place = environmentsWithSecrets.find((each) => whyUnguarded(each, unreviewed));
  return place?.kind === "environment" ? place.name : undefined;
}

/**
 * Reads our environments: those in the settings or the receipt, and any others with a talosconfig or snapshot key.
 *
 * The others can't be found through the workflows, which are already deleted when `uninstall` runs a second time.
 */
async function readEnvironments(call: CommandCall, state: RemovalState, { github, rules }: RemoteState) {
  const knownNames = [
    ...(validSettings(state)?.clusters ?? []).flatMap(({ environment }) => environment ?? []),
    secretsEnvironment,
    ...state.receipt.flatMap((line) => environmentOfCreation(line) ?? []),
  ];
  const planHasEnvironments = rules.kind !== "unavailable";
  const all = planHasEnvironments ? await listEnvironments(github, call) : [];

  const environments: Environment[] = [];
  for (const name of new Set([...knownNames, ...all])) {
    const contents = await readEnvironmentContents(github, name, call);
    const isOurs =
      knownNames.includes(name) || contents?.secrets.some((each) => [talosconfig, snapshotKey].includes(each));
    if (contents && isOurs) environments.push({ name, ...contents });
  }
  return environments;
}

function planEnvironment(environment: Environment, planning: Planning): Removal {
  const { call, remote, deletable } = planning;
  const { name, secrets } = environment;
  const reason = whyEnvironmentStays(environment, planning);
  if (reason === undefined) {
    const details = secrets.length > 0 ? [`This also deletes its secrets: ${secrets.join(", ")}.`] : [];
    const apply = () => deleteEnvironment(remote.github, name, call);
    return {
      steps: [{ title: `Delete the environment ${name}`, details, manual: "Open Settings, Environments.", apply }],
    };
  }

  const kept = [{ title: `The environment ${name}`, manual: reason }];
  const keptReceiptLines = deletable.filter((line) => line === `environment ${name}`);
  return joinRemovals([{ kept, keptReceiptLines }, ...secrets.map((secret) => planSecret(secret, name, planning))]);
}

function whyEnvironmentStays({ name, secrets, variables }: Environment, planning: Planning): string | undefined {
  if (!planning.deletable.includes(`environment ${name}`))
    return `${notCreated} Check its reviewers and branches, which setup may have set.`;

  const dependentWorkflow = planning.remainingWorkflows.find((workflow) => usesEnvironment(workflow, name));
  if (dependentWorkflow) return describeUse(dependentWorkflow);

  const contents = [...secrets.filter((secret) => whySecretStays(secret, name, planning)), ...variables];
  return contents.length > 0 ? `Deleting it would delete ${contents.join(", ")} too.` : undefined;
}

function planSecret(name: string, environment: string | undefined, planning: Planning): Removal {
  const { call, remote, deletable } = planning;
  const subject = `secret ${name} in ${environment ?? "the repository"}`;
  const reason = whySecretStays(name, environment, planning);
  if (reason !== undefined) {
    const keptReceiptLines = deletable.filter((line) => line === secretCreation(name, environment));
    return { kept: [{ title: `The ${subject}`, manual: reason }], keptReceiptLines };
  }

  const manual = environment ? "Open Settings, Environments." : "Open Settings, Secrets and variables, Actions.";
  const apply = () => deleteSecret(remote.github, { name, environment }, call);
  return { steps: [{ title: `Delete the ${subject}`, manual, apply }] };
}

function whySecretStays(name: string, environment: string | undefined, { deletable, remainingWorkflows }: Planning) {
  if (name === snapshotKey) return "It decrypts your backups. Delete it only if you have another copy.";
  if (!deletable.includes(secretCreation(name, environment))) {
    return name === talosconfig
      ? `${notCreated} Delete it manually, because it grants access to your nodes.`
      : notCreated;
  }

  const canRead = (workflow: Workflow) => environment === undefined || usesEnvironment(workflow, environment);
  const dependentWorkflow = remainingWorkflows.find(
    (workflow) => canRead(workflow) && workflow.secrets.some((used) => used.toUpperCase() === name),
  );
  return dependentWorkflow && describeUse(dependentWorkflow);
}

/** Checks whether a workflow can use an environment. An expression, as in our `operate` job, matches any name. */
function usesEnvironment({ text }: Workflow, name: string): boolean {
  const jobs = Object.values<{ environment?: string | { name?: string } } | null>(
    parse(text, { logLevel: "silent" }).jobs,
  );
  const used = jobs.map((job) => String(Object(job?.environment).name ?? job?.environment ?? "").toLowerCase());
  return used.some((each) => each === name.toLowerCase() || each.includes("${{"));
}

function describeUse(workflow: Workflow): string {
  if (!isMaintained(workflow)) return `${workflow.path} can use it.`;
  return `${workflow.path} stays enabled for your own jobs, and uses it until you merge the pull request.`;
}
