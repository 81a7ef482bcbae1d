/** The functions that the rules for configs are written in. */
import type { MachineConfig } from "../../config/tree/machine-config.ts";
import type { DangerRule } from "./danger.ts";
import { valuesAt, type WatchedValue } from "./watched-value.ts";

export interface ConfigPair {
  readonly live: MachineConfig;
  readonly desired: MachineConfig;
  /** What the node calls itself. Offline, its name in the repository. */
  readonly hostname: string;
}

export interface ConfigRule extends DangerRule {
  /** Workers ignore these fields. */
  readonly isControlPlaneOnly?: true;
  /** Returns the values that make the change dangerous. */
  readonly find: (pair: ConfigPair) => readonly WatchedValue[];
}

type Read = (config: MachineConfig) => readonly WatchedValue[];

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

export function matching(pattern: RegExp, ...places: readonly string[]): Read {
  return (config) => valuesAt(config, ...places).filter(({ text }) => pattern.test(text));
}

/** Finds values that only the desired config has. */
export function added(...reads: readonly Read[]): ConfigRule["find"] {
  return ({ live, desired }) => reads.flatMap((read) => missingFrom(read(live), read(desired)));
}

/** Finds live values that are removed or replaced. They get the line of their replacement. */
export function lost(...reads: readonly Read[]): ConfigRule["find"] {
  return ({ live, desired }) =>
    reads.flatMap((read) => {
      const [before, after] = [read(live), read(desired)];
      const replacements = missingFrom(before, after);
      return missingFrom(after, before).map((value) => {
        return { ...value, origin: replacements.find(({ scope }) => scope === value.scope)?.origin };
      });
    });
}

export function changed(...reads: readonly Read[]): ConfigRule["find"] {
  return (pair) => [...added(...reads)(pair), ...lost(...reads)(pair)];
}

function missingFrom(others: readonly WatchedValue[], values: readonly WatchedValue[]): readonly WatchedValue[] {
  const scopes = new Set([undefined, ...others.map(({ scope }) => scope)]);
  const keyOf = ({ scope, text }: WatchedValue) => `${scope}\n${text}`;
  const known = new Set(others.map(keyOf));
  return values.filter((value) => scopes.has(value.scope) && !known.has(keyOf(value)));
}

export const apiServerFlag = (name: string) =>
  [`cluster.apiServer.extraArgs.${name}`, `KubeAPIServerConfig:extraArgs.${name}`] as const;

export const controllerFlag = (name: string) =>
  [`cluster.controllerManager.extraArgs.${name}`, `KubeControllerManagerConfig:extraArgs.${name}`] as const;
