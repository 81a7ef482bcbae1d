/** Removes a config's values from a log. A program can quote any part of a value, so known secrets aren't enough. */
import { type ScalarNode, scalarsOf } from "../../talos/tree/config-node.ts";
import type { MachineConfig } from "../../talos/tree/machine-config.ts";
import { Secret } from "../../talos/tree/secret.ts";
import { namesSecret } from "./looks-secret.ts";
import { piecesOf } from "./placeholders.ts";

export interface LoggedConfigs {
  readonly live: MachineConfig;
  /** The desired config, or undefined if the command doesn't render it. Any live value may then be a secret. */
  readonly desired: MachineConfig | undefined;
  /** Node names stay visible, even though they occur in the configs. */
  readonly nodeNames?: readonly string[];
}

const word = /[\p{L}\p{M}\w](?:[\p{L}\p{M}\w.-]*[\p{L}\p{M}\w])?/gu;
/** Matches a partly redacted word, because a known secret may cover only a part of a private word. */
const wordWithSecret = /(?<![\w.-])(?:[\w.-]*<secret>)+[\w.-]*/g;
const minValueLength = 4;

/** Matches a truncated value in an error from Go's YAML parser, which quotes the first seven characters. */
const shortenedValue = /(?<=`)[^`\n]{1,10}(?=\.\.\.`)/g;

/**
 * Replaces each word from the configs with `<value>`, unless a trusted revision has its value in plain text.
 *
 * Programs truncate values and change their case, so parts count too. For example, the secret `Vault7.example.net`
 * hides both `vault7.example.net` and `vault7.exam`. The passphrase `correct horse battery` hides two of its words in a
 * row, but not `horse` alone.
 *
 * Values from a pull request are hidden too, so that a wrong guess looks the same as a correct one.
 */
export function withoutConfigValues(log: string, configs: LoggedConfigs): string {
  const names = new Set(configs.nodeNames?.map((name) => name.toLowerCase()));
  const lowered = privateValues(configs).map((value) => value.toLowerCase());
  const values = new Set(lowered.filter((value) => value.length >= minValueLength && !names.has(value)));
  const distinctiveIn = (texts: readonly string[]) =>
    [...new Set(texts.flatMap(wordsOf))].filter((part) => isDistinctive(part) && !names.has(part));
  const phrases = [...values].flatMap(phrasesOf);
  const [distinctive, inPhrases] = [distinctiveIn([...values]), distinctiveIn(phrases)];

  const text = log.replace(wordWithSecret, "<value>").replace(shortenedValue, "<value>");
  const words = wordsOf(text).map((found) => found.toLowerCase());
  const lowerText = text.toLowerCase();
  const quoted = distinctive.filter((part) => lowerText.includes(part));
  const pairs = new Set(phrases.map(wordsOf).flatMap(pairsOf));

  const isPrivate = (found: string, position: number) =>
    values.has(found) ||
    quoted.some((part) => found.includes(part)) ||
    (!names.has(found) && (isDistinctive(found) ? distinctive : inPhrases).some((part) => isCutFrom(part, found))) ||
    pairsOf(words.slice(Math.max(0, position - 1), position + 2)).some((pair) => pairs.has(pair));

  let position = 0;
  return text.replace(word, (found) => (isPrivate(found.toLowerCase(), position++) ? "<value>" : found));
}

const wordsOf = (text: string): readonly string[] => text.match(word) ?? [];

/**
 * Lists the possible passphrases in a value. In multiline text, only values with a secret-like name count, because
 * files contain the same ordinary words as error messages.
 */
function phrasesOf(value: string): readonly string[] {
  if (!value.trim().includes("\n")) return [value];
  const assignments = [...value.matchAll(/^([^:=\n\r\u2028\u2029]*)[:=](.*)/gm)];
  return assignments.flatMap(([, name = "", phrase = ""]) => (namesSecret(name.trim()) ? phrase : []));
}

/** Lists all pairs of adjacent words. The words of a passphrase are only distinctive in combination. */
function pairsOf(words: readonly string[]): readonly string[] {
  return words.slice(1).map((second, index) => `${words[index]} ${second}`);
}

/** Checks whether `found` is a fragment of `whole`. A complete plain word, like `cluster` in `cluster.local`, isn't. */
function isCutFrom(whole: string, found: string): boolean {
  if (isDistinctive(found)) return whole.includes(found);
  return found.length >= 7 && whole.startsWith(found) && /\w/.test(whole.charAt(found.length));
}

function privateValues({ live, desired }: LoggedConfigs): readonly string[] {
  const trusted = scalarsIn(desired).filter(({ value, isProposed }) => !(value instanceof Secret) && !isProposed);
  const trustedTexts = new Set(trusted.map(({ text }) => text));

  return [...scalarsIn(live), ...scalarsIn(desired)]
    .flatMap((node) => piecesOf(node).map(({ text }) => text))
    .filter((text) => !trustedTexts.has(text) && !commonValue.test(text));
}

/** Values that are never hidden: booleans and official images. */
const commonValue = /^(true|false|(ghcr\.io\/siderolabs|registry\.k8s\.io)\/[a-z-]+:v[\d.]+)$/;

function scalarsIn(config: MachineConfig | undefined): readonly ScalarNode[] {
  return config?.documents.flatMap(({ root }) => scalarsOf(root)) ?? [];
}

/** Checks whether a word is unusual enough to hide. Hiding every plain word of a manifest would make logs unreadable. */
function isDistinctive(part: string): boolean {
  return part.length >= 6 && !/^[A-Za-z]{0,11}$/.test(part);
}
