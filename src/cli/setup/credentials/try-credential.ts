/** Tests a credential by reading a node's secrets, without using local logins that the runner won't have. */

import { createSecretStores } from "../../../adapters/secret-stores/create-secret-stores.ts";
import { onlyTracked } from "../../../adapters/workspace/tracked-files.ts";
import { type Cluster, defaultSettingsPath, type SecretSettings } from "../../../desired/cluster/cluster.ts";
import { credentialsOf, storeCredentials } from "../../../desired/cluster/runner-needs.ts";
import { lookUpReferences } from "../../../desired/secrets/look-up-references.ts";
import { collectReferences } from "../../../desired/secrets/resolve-secrets.ts";
import type { SecretStore } from "../../../desired/secrets/secret-store.ts";
import { listIdentities } from "../../../desired/sops/decrypt-sops.ts";
import { openSopsStore } from "../../../open-cluster.ts";
import { UserError } from "../../../shared/errors.ts";
import { opInject } from "../../../shared/op-inject.ts";
import type { CommandCall } from "../../terminal/command.ts";
import type { SetupLayout } from "../plan-settings.ts";
import type { SetupState } from "../setup-state.ts";

/** The values of GitHub secrets, by name. */
export type SecretValues = Readonly<Record<string, string>>;

export type CredentialResult =
  /** All secrets of `node` were read. If set, `reason` describes another node's secret that couldn't be read. */
  | { readonly kind: "works"; readonly node: string; readonly reason?: string }
  | { readonly kind: "fails"; readonly reason: string; readonly hint?: string }
  /** The credential can't be tested on this machine, but may work on the runner. */
  | { readonly kind: "untried"; readonly reason: string };

export interface CredentialContext {
  readonly call: CommandCall;
  readonly state: SetupState;
  readonly layout: SetupLayout;
}

/**
 * Tests a secret store's credential. In each cluster that uses the store, at least one node's secrets must all be
 * readable.
 *
 * @param values the parts of the credential, such as an access ID and its key
 * @returns undefined if no config needs the credential, as for a webhook URL
 */
export async function tryCredential(
  values: SecretValues,
  context: CredentialContext,
): Promise<CredentialResult | undefined> {
  // All parts belong to the same store, so the first part identifies the scheme of its references.
  const [name = ""] = Object.keys(values);
  const scheme = storeCredentials.get(name);
  if (scheme === undefined) return undefined;
  if (scheme === "ref+sops" && listIdentities(values[name] ?? "").length === 0)
    return { kind: "fails", reason: "An age key starts with AGE-SECRET-KEY-" };

  // SOPS has no setting, so any cluster may use it.
  const clusters = context.layout.clusters.filter((one) => scheme === "ref+sops" || credentialsOf(one).includes(name));
  const tried = await Promise.all(
    clusters.map((cluster) => tryInCluster(cluster, scheme, values, context).catch(toResult)),
  );
  const results = tried.filter((result) => result !== undefined);
  return results.find(({ kind }) => kind === "fails") ?? results.find(({ kind }) => kind === "untried") ?? results[0];
}

async function tryInCluster(
  cluster: Cluster,
  scheme: string,
  values: SecretValues,
  context: CredentialContext,
): Promise<CredentialResult | undefined> {
  const nodes = listReferences(cluster, scheme, context.layout);
  const hasFailedNodes = context.layout.nodes.get(cluster.name)?.length !== cluster.nodes.length;
  if (nodes.length === 0)
    return hasFailedNodes ? { kind: "untried", reason: "none of the nodes that use it could be rendered" } : undefined;

  const obstacle = await whyUntestable(cluster, scheme, values, context);
  if (obstacle !== undefined) return { kind: "untried", reason: obstacle };

  const all = new Map(nodes.flatMap(({ references }) => references.map((one) => [one.text, one] as const)));
  const stores = openStoresWith(values, cluster, context);
  const lookups = await lookUpReferences([...all.values()], stores, { signal: context.call.signal, timeoutMs: 30_000 });

  const readableNode = nodes.find(({ references }) =>
    references.every(({ text }) => lookups.get(text)?.kind === "found"),
  );
  const [reason] = [...lookups].flatMap(([text, lookup]) =>
    lookup.kind === "missing" ? `Cannot read ${text}: ${lookup.reason}` : [],
  );
  return readableNode ? { kind: "works", node: readableNode.name, reason } : { kind: "fails", reason: reason ?? "" };
}

/** Lists the nodes that use a store, each with its references. */
function listReferences(cluster: Cluster, scheme: string, { nodes }: SetupLayout) {
  return (nodes.get(cluster.name) ?? []).flatMap(({ node, config }) => {
    const references = collectReferences(config ? [config] : [], [scheme]).filter((one) => one.scheme === scheme);
    return references.length > 0 ? { name: node.name, references } : [];
  });
}

async function whyUntestable(cluster: Cluster, scheme: string, values: SecretValues, { state }: CredentialContext) {
  const lacking = credentialsOf(cluster).find((name) => storeCredentials.get(name) === scheme && !(name in values));
  if (lacking !== undefined) return `$${lacking} isn't set`;
  const isAkeyless = scheme === "ak";
  if (isAkeyless && cluster.secrets.akeyless?.accessType === "github") return "OIDC login only works in a workflow job";

  const isSentToConfiguredHost = isAkeyless || "OP_CONNECT_TOKEN" in values;
  const isHostUntrusted = isSentToConfiguredHost && (await hasUnmergedSettings(state));
  return isHostUntrusted ? "the store's address isn't on the default branch yet" : undefined;
}

/**
 * Checks whether Git tracks the settings in the checked-out branch, but the default branch has none.
 *
 * Such settings are untrusted, because they could point to a host that collects credentials.
 */
async function hasUnmergedSettings({ files, local }: SetupState): Promise<boolean> {
  if ((await files.read(defaultSettingsPath)) !== undefined) return false;

  const tracked = await onlyTracked(local.root, local.files);
  return (await tracked.read(defaultSettingsPath)) !== undefined;
}

/**
 * Opens the built-in stores and 1Password's CLI with the given credential.
 *
 * Other secret commands don't run, because the user hasn't confirmed the settings yet.
 */
function openStoresWith(
  values: SecretValues,
  { secrets }: Cluster,
  { call, state }: CredentialContext,
): readonly SecretStore[] {
  const { akeyless, onepassword } = secrets;
  const commands: SecretSettings["commands"] = onepassword ? {} : { op: opInject };
  // This removes more than `storeCredentials`, because a local login uses variables such as `OP_SESSION_<account>`.
  const withoutLogins = Object.entries(call.environment).filter(([name]) => !/^(OP|AKEYLESS)_/.test(name));
  const environment = { ...Object.fromEntries(withoutLogins), ...values };

  return [
    openSopsStore(state.local.files, values),
    ...createSecretStores(
      { akeyless, onepassword, commands },
      { environment, root: state.local.root, trustedFiles: [] },
    ),
  ];
}

function toResult(error: unknown): CredentialResult {
  if (!(error instanceof UserError)) throw error;
  if (error.code === "secret_store_unreachable") return { kind: "untried", reason: error.message };
  return { kind: "fails", reason: error.message, hint: error.hint };
}
