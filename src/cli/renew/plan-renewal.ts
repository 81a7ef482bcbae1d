/** Plans where a new certificate goes: into each secret that `setup` created, and into the user's own talosconfig. */
import type { TalosAuthority } from "../../adapters/talos/talosconfig/read-authority.ts";
import { signCertificate } from "../../adapters/talos/talosconfig/sign-certificate.ts";
import type { Cluster, Settings } from "../../desired/cluster/cluster.ts";
import { readSettings } from "../../desired/settings/read-settings.ts";
import { ignoreUserError, UserError } from "../../shared/errors.ts";
import { isDueForRenewal } from "../../shared/renewal.ts";
import { findIssuer, type IssuedContext, workflowAccess } from "../setup/find-issuer.ts";
import {
  formatContexts,
  listPlaces,
  type Place,
  planGuarding,
  secretTargetFor,
  whyNoContexts,
} from "../setup/plan-secrets.ts";
import type { SetupState } from "../setup/setup-state.ts";
import type { SetupStep } from "../setup/setup-step.ts";
import { type Exposure, readBranchGuard, readPlace, whyUnguarded } from "../setup/why-unguarded.ts";
import type { CommandCall } from "../terminal/command.ts";
import { findAuthority } from "./find-authority.ts";
import { issueContext } from "./issue-context.ts";
import { findOwnContext, type OwnContext, replaceOwnCertificate } from "./own-context.ts";

interface Renewal {
  readonly cluster: Cluster;
  readonly authority: TalosAuthority;
  readonly own: OwnContext | undefined;
  readonly issued: IssuedContext;
}

const secretName = "TALOSCONFIG";
const runAgain = "Run talos-chatops renew again.";

/**
 * Signs a certificate for each cluster, and returns the steps that store the certificates. Changes nothing yet.
 *
 * The settings are read from GitHub, because one secret holds all clusters and an old checkout could be missing a
 * cluster.
 * @throws UserError unless a node of every cluster accepts its new certificate
 */
export async function planRenewal(call: CommandCall, state: SetupState): Promise<readonly SetupStep[]> {
  const settings = await readSettings(state.files, { signal: call.signal });
  const { clusters } = settings;
  const hint = whyNoContexts(call, clusters, "renew");
  if (hint)
    throw new UserError("Cannot determine which context belongs to which cluster", { code: "input_invalid", hint });

  const renewals: Renewal[] = [];
  for (const cluster of clusters) {
    const found = await findAuthority(call, cluster, state);
    const own = await findOwnContext(call, cluster, found.authority);
    const rotated = own === undefined ? await issueByNode(call, state, cluster) : undefined;
    const issued = rotated ?? (await issueContext(call, cluster, found, own));
    renewals.push({ cluster, authority: found.authority, own, issued });
  }

  return [...(await planSecret(call, state, settings, renewals)), ...renewals.flatMap(planOwnContext)];
}

/**
 * Lets a node issue the certificate, if the nodes accept a talosconfig that doesn't trust the repository's CA.
 *
 * That is the state after a rotation. The pull request with the new CA gets no plan until the workflows can connect.
 */
async function issueByNode(call: CommandCall, { local }: SetupState, cluster: Cluster) {
  const issuer = await findIssuer(call, local, cluster).catch(ignoreUserError);
  const issued = await issuer?.issue();
  if (issued === undefined) return undefined;

  // The context also has this machine's proxy, which the workflows must not get.
  const { endpoints, ca, crt, key } = issued.entry;
  return { ...issued, entry: { endpoints, ca, crt, key } };
}

/**
 * Plans to replace the TALOSCONFIG secret wherever it exists and is protected (see `whyUnguarded`).
 *
 * Missing secrets are left to `setup`, which protects the environment before it creates a secret.
 */
async function planSecret(call: CommandCall, state: SetupState, settings: Settings, renewals: readonly Renewal[]) {
  const places = await listPlaces(call, state, settings);
  const withoutSecret = places.filter((place) => secretStateIn(place) === "missing");
  const withSecret = places.filter((place) => secretStateIn(place) === "present");
  const exposures = await findExposures(call, state, settings, withSecret);
  const toReplace = places.filter((place) => secretStateIn(place) !== "missing" && !exposures.has(place));

  const steps = [...exposures.values()].map((exposure) =>
    planGuarding({ ...exposure, hint: `${exposure.hint} Then run renew again.` }),
  );
  if (toReplace.length > 0) {
    const { where, store } = secretTargetFor(call, state, secretName, toReplace);
    const value = formatContexts(renewals.map(({ cluster, issued }) => [cluster, issued.entry]));
    const manualStep = {
      title: `Replace the secret ${secretName} in ${where}`,
      manual:
        "Log in as a repository admin with gh auth login, or set GITHUB_TOKEN. Then run talos-chatops renew again.",
    };
    if (store === undefined) steps.push(manualStep);
    else steps.push({ ...manualStep, details: renewals.map(describeIssued), apply: () => store(value) });
  }
  if (withoutSecret.length > 0) {
    const { where } = secretTargetFor(call, state, secretName, withoutSecret);
    steps.push({ title: `Create the secret ${secretName} in ${where}`, manual: "Run talos-chatops setup." });
  }
  return steps;
}

/** Looks for the secret in an environment or the repository. One `unlistable` place makes the replacement manual. */
function secretStateIn({ existing }: Place): "present" | "missing" | "unlistable" {
  if (existing === undefined) return "unlistable";
  return existing.includes(secretName) ? "present" : "missing";
}

/** Returns why each unprotected place is unsafe. */
async function findExposures(
  call: CommandCall,
  { remote, files }: SetupState,
  settings: Settings,
  places: readonly Place[],
) {
  const exposures = new Map<Place, Exposure>();
  if (remote === undefined || places.length === 0) return exposures;

  const branch = await readBranchGuard(call, remote, { settings, files });
  for (const place of places) {
    const exposure = whyUnguarded(await readPlace(call, remote, place.environment), branch);
    if (exposure) exposures.set(place, exposure);
  }
  return exposures;
}

function describeIssued({ cluster, issued: { entry, expires, acceptedBy } }: Renewal): string {
  const certificate = `${workflowAccess.roles.join(", ")} until ${dayOf(expires)}`;
  return `${cluster.name}: ${certificate}, accepted by ${acceptedBy}. Endpoints: ${entry.endpoints.join(", ")}.`;
}

/** Plans to renew the user's own certificate if it is due, with a separate key and the same roles. */
function planOwnContext({ authority, own }: Renewal): readonly SetupStep[] {
  if (own === undefined || !isDueForRenewal(own.certificate)) return [];

  const { roles } = own.certificate;
  const client = signCertificate(authority, { roles, hours: workflowAccess.hours, now: new Date() });
  return [
    {
      title: `Replace the certificate of the context ${own.context.name} in ${own.path}`,
      details: [`${roles.join(", ")} until ${dayOf(client.expires)} instead of ${dayOf(own.certificate.expires)}.`],
      manual: runAgain,
      apply: () => replaceOwnCertificate(own, client),
    },
  ];
}

const dayOf = (date: Date): string => date.toISOString().slice(0, 10);
