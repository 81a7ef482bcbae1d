/** Finds out which of a plan's changes come from the command's pull request, by rendering its base and its head. */

import type { DesiredState } from "../../../desired/config/desired-node.ts";
import { builtOf, desireStates, resolveDesired } from "../../../desired/layouts/desire-nodes.ts";
import { isNode } from "../../../desired/layouts/identify-nodes.ts";
import { storesAt } from "../../../desired/secrets/secret-store.ts";
import { type ComparedField, compareFields, type NodeFields, unset } from "../../../diff/compare-fields.ts";
import { desiredKubernetesVersion } from "../../../diff/desired-kubernetes-version.ts";
import type { NodeConfigs } from "../../../diff/digest-plan.ts";
import { fitToNode } from "../../../diff/fit-to-node.ts";
import type { KeyedHash } from "../../../diff/keyed-hash.ts";
import { desireForRunning, followsRunningVersion } from "../../../plan/desire-for-running.ts";
import { openBase } from "../../../plan/open-revision.ts";
import { ignoreUserError } from "../../../shared/errors.ts";
import type { OperationSpec, PreparePorts, Source } from "./operation-spec.ts";

/** How a change relates to the pull request. */
export interface Attribution {
  /** The pull request changes the field to the value that the plan sets. */
  readonly isOwn: boolean;
  /** The node has the value from before the pull request. */
  readonly isAtBase: boolean;
}

export interface PlanContext {
  readonly spec: OperationSpec;
  readonly configs: readonly NodeConfigs[];
  readonly ports: PreparePorts;
  readonly signal: AbortSignal;
}

/**
 * Returns a function that attributes one of the changes.
 *
 * That function returns undefined without a pull request, and for a node whose base or head can't be rendered.
 */
export async function compareWithPullRequest(changes: readonly NodeFields[], hash: KeyedHash, context: PlanContext) {
  const sources = await context.spec.readPullRequest?.().catch(ignoreUserError);
  const changing = new Set(changes.map(({ node }) => node.name));
  const configs = context.configs.filter(({ name }) => changing.has(name));
  // Versions can be compared without asking the secret stores again.
  const needsSecrets = changes.some(({ fields }) => fields.some(({ part }) => part === "config"));

  const readFields = async (source: Source | undefined) => {
    const rendered = source && (await render(source, { ...context, configs }, needsSecrets).catch(ignoreUserError));
    const nodes = compareFields(rendered ?? [], hash);
    return new Map(nodes.map(({ node, fields }) => [node.address, new Map(fields.map((one) => [one.id, one]))]));
  };
  const [bases, heads] = await Promise.all([readFields(sources?.base), readFields(sources?.head)]);

  return (address: string, { id, written, wanted, live }: ComparedField): Attribution | undefined => {
    const [base, head] = [bases.get(address), heads.get(address)];
    if (base === undefined || (sources?.head && head === undefined)) return undefined;

    const before = base.get(id) ?? { written: unset, wanted: unset };
    const after = head ? (head.get(id)?.written ?? unset) : written;
    return {
      isOwn: after === written && before.written !== written,
      isAtBase: live.every((value) => value === wanted || value === before.wanted),
    };
  };
}

/** Checks whether the pull request changes the Kubernetes version to this one. */
export async function setsKubernetesVersion(version: string, { spec, ports, signal }: PlanContext): Promise<boolean> {
  const versionAt = async ({ cluster, files }: Source) => {
    const revision = await openBase(cluster, files, ports, signal);
    const built = await desireStates(revision.cluster, revision.nodes, revision.context);
    return desiredKubernetesVersion(built.flatMap(builtOf));
  };

  const sources = await spec.readPullRequest?.().catch(ignoreUserError);
  if (sources === undefined) return false;

  // A base whose images have several versions, or none, doesn't have this version either.
  const [base, head] = await Promise.all(
    [sources.base, sources.head].map((source) => (source ? versionAt(source).catch(ignoreUserError) : version)),
  );
  return head === version && base !== version;
}

/** Renders the plan's nodes from another source, and pairs them with their live state by address. */
async function render(source: Source, { spec, configs, ports, signal }: PlanContext, needsSecrets: boolean) {
  const liveAt = new Map(configs.map(({ desired, live }) => [desired?.node.address, live]));
  const revision = await openBase(source.cluster, source.files, ports, signal);
  const { cluster, context } = revision;
  const nodes = revision.nodes.filter(isNode).filter(({ address }) => liveAt.has(address));

  let built = await desireStates(cluster, nodes, context);
  const request = { ...source, selectors: [], command: spec.commandText };
  if (followsRunningVersion(request)) {
    const readings = nodes.map(({ name, address }) => {
      const live = liveAt.get(address);
      return [name, live && { kind: "read" as const, live }] as const;
    });
    built = await desireForRunning(request, revision, built, new Map(readings));
  }
  if (needsSecrets) built = await resolveDesired(built, storesAt(source.files, ports.access.stores), signal);

  return built.flatMap(builtOf).map((desired: DesiredState): NodeConfigs => {
    const live = liveAt.get(desired.node.address);
    return { name: desired.node.name, desired: live && fitToNode(desired, live, cluster.factory), live };
  });
}
