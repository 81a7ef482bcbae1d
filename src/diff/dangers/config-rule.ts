/** The functions that the rules for configs are written in. */

import type { DesiredNode } from "../../desired/config/desired-node.ts";
import type { Role } from "../../talos/role.ts";
import type { MachineConfig } from "../../talos/tree/machine-config.ts";
import { hasProposal, matchItems } from "../limit-guesses.ts";
import type { LiveNode } from "../live-nodes.ts";
import type { DangerRule } from "./danger.ts";
import { valuesAt, type WatchedValue } from "./watched-value.ts";

export interface ConfigPair extends Pick<DesiredNode, "keys" | "trusted">, Pick<LiveNode, "etcdAddresses"> {
  /** Undefined for a single file. */
  readonly role?: Role;
  readonly live: MachineConfig;
  readonly desired: MachineConfig;
  /** What the node calls itself. Offline, its name in the repository. */
  readonly hostname: string;
  /** The address at which we reach the node, if it is known. */
  readonly address?: string;
}

export interface ConfigRule extends DangerRule {
  /** Workers ignore these fields. */
  readonly isControlPlaneOnly?: true;
  /** Returns the values that make the change dangerous. */
  readonly find: (pair: ConfigPair) => readonly WatchedValue[];
}

export type Read = (config: MachineConfig) => readonly WatchedValue[];

/** Reads the values at these places, which are written as for `valuesAt`. */
export function at(...places: readonly string[]): Read {
  return (config) => valuesAt(config, ...places);
}

/** Reads Talos' default if none of the places has a value. */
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

/** Finds live values that are removed or replaced. They get the line of their replacement. */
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

/** Lists the values that only one side has. A value from a pull request is compared only with one that it replaces. */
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

function inScopesOf(others: readonly WatchedValue[], values: readonly WatchedValue[]): readonly WatchedValue[] {
  const scopes = new Set([undefined, ...others.map(({ scope }) => scope)]);
  return values.filter(({ scope }) => scopes.has(scope));
}

/** Names the place of a flag of the API server. */
export const apiServerFlag = (name: string) => `cluster.apiServer.extraArgs.${name}`;

/** Names the place of a flag of the controller manager. */
export const controllerFlag = (name: string) => `cluster.controllerManager.extraArgs.${name}`;

/** Names the place of a flag of the kubelet. */
export const kubeletFlag = (name: string) => `machine.kubelet.extraArgs.${name}`;

/** Names the place of a field in the kubelet's own config file. */
export const kubeletSetting = (name: string) => `machine.kubelet.extraConfig.${name}`;
