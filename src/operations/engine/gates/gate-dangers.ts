/** Reports the access that a plan grants, and requires consent for dangerous changes. See `diff/dangers/`. */

import pMap from "p-map";
import type { Node } from "../../../desired/cluster/cluster.ts";
import { nodeConcurrency } from "../../../desired/layouts/desire-nodes.ts";
import { revertedConfig } from "../../../diff/changed-values.ts";
import { parseLiveConfig } from "../../../diff/compare-node.ts";
import type { Danger, DangerRule } from "../../../diff/dangers/danger.ts";
import { findDangers } from "../../../diff/dangers/find-dangers.ts";
import { type Grant, grantCode } from "../../../diff/dangers/find-grants.ts";
import { unreadableConfigRule } from "../../../diff/dangers/image-rules.ts";
import { releaseCode } from "../../../diff/dangers/release-notes.ts";
import type { LiveNode, LiveReading } from "../../../diff/live-nodes.ts";
import type { Redactor } from "../../../diff/redaction/create-redactor.ts";
import type { GateFinding } from "../../../health/gate.ts";
import type { Consents, NodeIntent } from "../../../health/intent.ts";
import { runningComponents } from "../../../health/kubernetes-objects.ts";
import { requireConsent } from "../../../health/require-consent.ts";
import { ignoreUserError, type Note } from "../../../shared/errors.ts";
import { memoize } from "../../../shared/memoize.ts";
import { isCustomInstaller } from "../../../talos/images/image-reference.ts";
import { atLeast, minorsBetween } from "../../../talos/images/talos-version.ts";
import type { MachineConfig } from "../../../talos/tree/machine-config.ts";
import { findUnreadableParts } from "../../../talos/validation/find-new-errors.ts";
import { cannotPlanUnreadableError } from "../planning/choose-tasks.ts";
import { type ExecutablePlan, kubernetesVersionsOf, type PlanInputs } from "../planning/executable-plan.ts";
import type { PreparePorts } from "../planning/operation-spec.ts";
import { unplannable } from "./gate-plan.ts";

/** Reports the plan's dangerous changes, grants of access and release notes, with the affected nodes as evidence. */
export async function gateDangers(
  plan: ExecutablePlan,
  inputs: PlanInputs,
  ports: PreparePorts,
): Promise<readonly GateFinding[]> {
  const { intent, prepared } = plan;
  const changing = new Set(prepared.nodes.filter(({ unchanged }) => !unchanged).map(({ node }) => node.name));
  const nodes = intent.nodes.filter(({ node }) => changing.has(node.name));

  // Only look up custom installers, because the Image Factory builds its installers for all architectures.
  const architecturesOf = memoize(async (image) =>
    isCustomInstaller(image)
      ? ports.access.registry.architecturesOf(image, inputs.revision.context).catch(ignoreUserError)
      : undefined,
  );
  const examine = async (planned: NodeIntent) => ({
    node: planned.node,
    risks: await readRisks(planned, plan, inputs, ports, architecturesOf),
  });
  const examined = await pMap(nodes, examine, { concurrency: nodeConcurrency });

  const unreachable = examined.filter(({ risks }) => risks === "unreachable");
  const reachable = examined.flatMap(({ node, risks }) => (risks === "unreachable" ? [] : [{ node, risks }]));
  const allDangers = reachable.flatMap(({ node, risks }) => risks.dangers.map((danger) => ({ ...danger, node })));
  const grants = reachable.flatMap(({ node, risks }) => risks.grants.map((grant) => ({ ...grant, node })));
  const notes = reachable.flatMap(({ node, risks }) => risks.releaseNotes.map((note) => ({ ...note, node })));
  const findings = [...Map.groupBy(allDangers, ({ rule }) => rule)].flatMap(([rule, dangers]) => {
    const evidence = dangers.map(({ node, place }) => `${node.name}: ${place}`);
    return gateRule(rule, evidence, intent.consents);
  });

  return [
    ...unreachable.map(({ node }) => unplannable(node.name, cannotPlanUnreadableError(node))),
    ...gateGrants(grants, intent.consents, prepared.redactor),
    ...findings,
    ...gateReleaseNotes(notes),
    ...gateStranded(allDangers, inputs),
    ...gateKubernetesDowngrade(plan, inputs),
  ];
}

/** Returns a warning for each grant of access, and requires consent where the grant's rule demands it. */
export function gateGrants(
  grants: readonly (Grant & { readonly node: Node })[],
  consents: Pick<Consents, "allow">,
  redactor: Redactor,
): readonly GateFinding[] {
  const nodesOf = (alike: typeof grants) => [...new Set(alike.map(({ node }) => node.name))];
  const byMessage = Map.groupBy(grants, ({ message }) => message);
  // The messages only quote Git. Redacting a message would confirm a guess at a secret.
  redactor.addVisible([...byMessage.keys()]);

  const warnings = [...byMessage].map(
    ([message, alike]): GateFinding => ({ code: grantCode, severity: "warning", message, evidence: nodesOf(alike) }),
  );
  const byRule = Map.groupBy(grants, ({ rule }) => rule);
  return [...warnings, ...[...byRule].flatMap(([rule, alike]) => gateRule(rule, nodesOf(alike), consents))];
}

/** Requires the rule's consent, or refuses its change. */
export function gateRule(
  { consent, change, reason, isRefused }: DangerRule,
  evidence: readonly string[],
  consents: Pick<Consents, "allow">,
): readonly GateFinding[] {
  if (isRefused) return [{ code: "key_in_use", severity: "error", message: change, evidence, hint: reason }];
  if (consent === undefined) return [];
  return [requireConsent(consent, { code: "dangerous_change", message: change, evidence, hint: reason }, consents)];
}

function gateReleaseNotes(notes: readonly (Note & { readonly node: Node })[]): readonly GateFinding[] {
  return [...Map.groupBy(notes, ({ message }) => message)].map(([message, alike]) => {
    return { code: releaseCode, severity: "warning", message, evidence: alike.map(({ node }) => node.name) };
  });
}

/** Warns that an absent worker misses a change that it needs to stay in the cluster. */
function gateStranded(dangers: readonly Danger[], { absences }: PlanInputs): readonly GateFinding[] {
  const changes = new Set(dangers.flatMap(({ rule }) => (rule.strandsWorkers ? [rule.change] : [])));
  const names = absences.flatMap(({ name, reason }) => (reason === "new" ? [] : [name]));
  if (changes.size === 0 || names.length === 0) return [];

  const message = `This change can cut off the skipped workers: ${names.join(", ")}`;
  const hint =
    "A later sync may not reach these workers. Include them now, or be ready to reset them at their console.";
  return [{ code: "dangerous_change", severity: "warning", message, evidence: [...changes], hint }];
}

/** Finds the dangers in one node's new config and image. */
async function readRisks(
  { node, target }: NodeIntent,
  plan: ExecutablePlan,
  { bound, revision, failedValues }: PlanInputs,
  { access }: PreparePorts,
  architecturesOf: (image: string) => Promise<readonly string[] | undefined>,
) {
  const { desired, live: plannedLive } = bound.configs.get(node.name) ?? {};
  const newConfig = plannedLive && plan.intent.traits.appliesConfig ? desired?.config : undefined;
  if (newConfig === undefined && target?.image === undefined) return { dangers: [], grants: [], releaseNotes: [] };

  const reading: LiveReading = plannedLive
    ? { kind: "read", live: plannedLive }
    : await access.liveNodes.read(node, revision.context);
  if (reading.kind === "problem") return "unreachable" as const;

  const { config: active } = parseLiveConfig(node, reading.live);
  const bootConfig = newConfig && bootsWithDesired(node.name, plan) ? newConfig : active;
  const architectures = target?.image === undefined ? undefined : await architecturesOf(target.image);
  const { image, schematic, schematicProblem, isFromCommand } = target ?? {};
  const appliedOn = findVersionAtConfigRound(node.name, reading.live.version, plan);
  const earlyConfig = newConfig && appliedOn !== undefined ? { config: newConfig, appliedOn } : undefined;
  const install = { image, schematic, schematicProblem, architectures, isImageFromCommand: isFromCommand };
  const change = { ...install, config: newConfig, bootConfig, earlyConfig };
  const context = { keys: desired?.keys, trusted: desired?.trusted, factory: new URL(revision.cluster.factory).host };
  const findFrom = (config: MachineConfig) => findDangers(node, { ...reading.live, config }, { ...change, ...context });
  const { dangers, ...others } = findFrom(active);

  // For example, `mtu: 9000` has failed. A return to 1500 needs no consent, but a change to 4000 does.
  const reverted = newConfig && failedValues && revertedConfig(active, newConfig, failedValues);
  const beyondRevert = reverted ? findFrom(reverted).dangers : dangers;
  const needsConsent = ({ rule }: Danger) => !rule.isSafeToRevert || beyondRevert.some((other) => other.rule === rule);
  return {
    dangers: [
      ...dangers.filter(needsConsent),
      ...(await findUnreadableConfig(bootConfig, reading.live, target?.version)),
    ],
    ...others,
  };
}

/**
 * Reports a downgrade to a Talos version that can't read the config, as `rollback` does.
 * The check is needed because returning to the previous Talos version doesn't otherwise require consent.
 */
async function findUnreadableConfig(
  config: MachineConfig,
  { version }: LiveNode,
  target: string | undefined,
): Promise<readonly Danger[]> {
  if (target === undefined || atLeast(target, version)) return [];

  const errors = await findUnreadableParts(config, { on: target, writtenFor: version });
  return errors.length === 0 ? [] : [{ rule: unreadableConfigRule, place: `${version} → ${target}` }];
}

/** Checks whether a sync applies the node's config before its first upgrade, or together with it. */
function bootsWithDesired(name: string, { rounds = [] }: ExecutablePlan): boolean {
  const own = rounds.filter(({ nodes, isRevert, isNetwork }) => nodes.includes(name) && !isRevert && !isNetwork);
  const kinds = own.map(({ kind }) => kind);
  const first = kinds.find((kind) => kind !== "kubernetes");
  if (first !== "nodes") return first === "config";

  // A `nodes` round changes both Talos and the config, unless the config follows in a round of its own.
  return kinds[kinds.indexOf(first) + 1] !== "config";
}

/**
 * Returns the Talos version on which a sync applies the node's config, unless that happens with the last install or
 * after it. An installer only reads the active config, and not one that is staged for its reboot.
 */
function findVersionAtConfigRound(name: string, running: string, { rounds = [] }: ExecutablePlan): string | undefined {
  let version = running;
  for (const round of rounds.filter(({ nodes, isNetwork }) => nodes.includes(name) && !isNetwork)) {
    if (round.kind === "config") return version;
    if (round.kind === "talos") version = round.version;
    if (round.kind === "nodes" && !round.isRevert) return undefined;
  }
  return undefined;
}

/**
 * Requires consent for an older patch release of Kubernetes.
 *
 * Undoing an upgrade that only some components got needs no consent. Another gate refuses an older minor version.
 */
function gateKubernetesDowngrade({ intent, rounds }: ExecutablePlan, { observation: { kubernetes } }: PlanInputs) {
  const target = intent.kubernetesVersion ?? kubernetesVersionsOf(rounds).at(-1);
  if (target === undefined || kubernetes.kind !== "read") return [];

  const running = [...new Set(runningComponents(kubernetes.facts).map(({ version }) => version))];
  const isNewerPatch = (version: string) => minorsBetween(version, target) === 0 && !atLeast(target, version);
  if (running.length === 0 || !running.every(isNewerPatch)) return [];

  const message = `Kubernetes ${target} is older than the running ${running.join(", ")}`;
  const hint = "Check that the repository isn't behind the cluster.";
  return [requireConsent("downgrade", { code: "dangerous_change", message, evidence: [], hint }, intent.consents)];
}
