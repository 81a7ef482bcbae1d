/** Removes a config's values from a log. A program can quote any part of a value, so known secrets aren't enough. */
import { type ScalarNode, scalarsOf } from "../../talos/tree/config-node.ts";
import type { MachineConfig } from "../../talos/tree/machine-config.ts";
import { Secret } from "../../talos/tree/secret.ts";
import { piecesOf } from "./placeholders.ts";

export interface LoggedConfigs {
  readonly live: MachineConfig;
  /** Undefined if the command doesn't render it. Any live value may then be a secret. */
  readonly desired: MachineConfig | undefined;
  /** They stay readable, although the configs have them. */
  readonly nodeNames?: readonly string[];
}

const word = /\w(?:[\w.-]*\w)?/g;
/** A known secret may cover only a part of a private word. */
const wordWithSecret = /(?<![\w.-])(?:[\w.-]*<secret>)+[\w.-]*/g;
const minValueLength = 4;

/**
 * Replaces each word from the configs by `<value>`, unless a trusted revision has its value in plain text.
 * What a pull request wrote goes too, so that a wrong guess looks like a right one.
 */
export function withoutConfigValues(log: string, configs: LoggedConfigs): string {
  const values = new Set(privateValues(configs).filter(({ length }) => length >= minValueLength));
  const words = new Set([...values].flatMap((value) => value.match(word) ?? []));
  for (const name of configs.nodeNames ?? []) {
    values.delete(name);
    words.delete(name);
  }

  const quoted = [...words].filter((part) => isDistinctive(part) && log.includes(part));
  const isPrivate = (found: string) => values.has(found) || quoted.some((part) => found.includes(part));

  return log.replace(wordWithSecret, "<value>").replace(word, (found) => (isPrivate(found) ? "<value>" : found));
}

function privateValues({ live, desired }: LoggedConfigs): readonly string[] {
  const trusted = scalarsIn(desired).filter(({ value, isProposed }) => !(value instanceof Secret) && !isProposed);
  const trustedTexts = new Set(trusted.map(({ text }) => text));

  return [...scalarsIn(live), ...scalarsIn(desired)]
    .flatMap((node) => piecesOf(node).map(({ text }) => text))
    .filter((text) => !trustedTexts.has(text) && !commonValue.test(text));
}

/** Switches and official images. */
const commonValue = /^(true|false|(ghcr\.io\/siderolabs|registry\.k8s\.io)\/[a-z-]+:v[\d.]+)$/;

function scalarsIn(config: MachineConfig | undefined): readonly ScalarNode[] {
  return config?.documents.flatMap(({ root }) => scalarsOf(root)) ?? [];
}

/** Files and manifests are full of plain words. Hiding those would leave nothing to read. */
function isDistinctive(part: string): boolean {
  return part.length >= 6 && !/^[A-Za-z]{0,11}$/.test(part);
}
