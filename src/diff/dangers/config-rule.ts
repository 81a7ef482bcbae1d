/** Building blocks for config rules. For example, `lost(at("cluster.id"))` finds a removed or replaced cluster ID. */

import type { DesiredNode } from "../../desired/config/desired-node.ts";
import type { Role } from "../../talos/role.ts";
import type { MachineConfig } from "../../talos/tree/machine-config.ts";
import { hasProposal, matchItems } from "../limit-guesses.ts";
import type { LiveNode } from "../live-nodes.ts";
import type { DangerRule } from "./danger.ts";
import { valuesAt, type WatchedValue } from "./watched-value.ts";

export interface ConfigPair extends Pick<DesiredNode, "keys" | "trusted">, Pick<LiveNode, "etcdAddresses"> {
  /** The node's role. Undefined when a single file is compared instead of a complete config. */
  readonly role?: Role;
  readonly live: MachineConfig;
  readonly desired: MachineConfig;
  /** The node's live hostname. In an offline diff, the node's name in the repository. */
  readonly hostname: string;
  /** The address at which we reach the node, if it is known. */
  readonly address?: string;
}

export interface ConfigRule extends DangerRule {
  /** Skips the rule for workers, which ignore the rule's fields. */
  readonly isControlPlaneOnly?: true;
  /** Returns the values that make the change dangerous. */
  readonly find: (pair: ConfigPair) => readonly WatchedValue[];
}

/**
 * Extracts the values that a rule watches from one config.
 *
 * Each reader's values are compared as one set. So a value that moves from `a` to `b` matches `lost(at(a), at(b))`, but
 * not `lost(at(a, b))`.
 */
export type Read = (config: MachineConfig) => readonly WatchedValue[];

/** Returns a reader for the values at the given places. See `valuesAt` for the syntax. */
export function at(...places: readonly string[]): Read {
  return (config) => valuesAt(config, ...places);
}

/** Like `at`, but falls back to `text` (Talos' default) if none of the places has a value. */
export function withDefault(text: string, place: string, ...others: readonly string[]): Read {
  return (config) => {
    const values = valuesAt(config, place, ...others);
    return values.length > 0 ? values : [{ text, place }];
  };
}

/** Reads the values at these places that match the pattern. */
export function readMatching(pattern: RegExp, ...places: readonly string[]): Read {
  return (config) => valuesAt(config, ...places).filter(({ text }) => pattern.test(text));
}

/** Finds values that only the desired config has. */
export function added(...reads: readonly Read[]): ConfigRule["find"] {
  return ({ live, desired }) => reads.flatMap((read) => compareValues(read(live), read(desired)).onlyDesired);
}

/** Finds live values that are removed or replaced. Each result has the origin of its replacement, if any. */
export function lost(...reads: readonly Read[]): ConfigRule["find"] {
  return ({ live, desired }) =>
    reads.flatMap((read) => {
      const { onlyLive, onlyDesired } = compareValues(read(live), read(desired));
      return onlyLive.map((value) => {
        return { ...value, origin: onlyDesired.find(({ scope }) => scope === value.scope)?.origin };
      });
    });
}

/** Finds values that are added, removed or replaced. */
export function changed(...reads: readonly Read[]): ConfigRule["find"] {
  return (pair) => [...added(...reads)(pair), ...lost(...reads)(pair)];
}

/** Lists the values that only one side has. See limit-guesses.ts for how a pull request's values are matched. */
export function compareValues(live: readonly WatchedValue[], desired: readonly WatchedValue[]) {
  const keyOf = ({ scope, text }: WatchedValue) => `${scope}\n${text}`;
  const matches = matchItems(desired, live, {
    groupOf: ({ scope }) => scope,
    keyOf,
    isProposed: ({ node }) => hasProposal(node),
  });

  const kept = new Set([...matches.values()].map(keyOf));
  return {
    onlyLive: inScopesOf(desired, live).filter((value) => !kept.has(keyOf(value))),
    onlyDesired: inScopesOf(live, desired).filter((value) => !matches.has(value)),
  };
}

/** Drops the values whose scope the other side lacks. For example, a removed volume doesn't also lose its keys. */
function inScopesOf(others: readonly WatchedValue[], values: readonly WatchedValue[]): readonly WatchedValue[] {
  const scopes = new Set([undefined, ...others.map(({ scope }) => scope)]);
  return values.filter(({ scope }) => scopes.has(scope));
}

/** Returns the place of an API server flag. */
export const apiServerFlag = (name: string) => `cluster.apiServer.extraArgs.${name}`;

/** Returns the place of a controller manager flag. */
export const controllerFlag = (name: string) => `cluster.controllerManager.extraArgs.${name}`;

/** Returns the place of a kubelet flag. */
export const kubeletFlag = (name: string) => `machine.kubelet.extraArgs.${name}`;

/** Returns the place of a field in the kubelet's own config file. */
export const kubeletSetting = (name: string) => `machine.kubelet.extraConfig.${name}`;
