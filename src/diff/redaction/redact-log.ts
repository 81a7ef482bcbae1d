/**
 * Removes a config's values from the log of a node's service or pod, before the log is published.
 *
 * Searching for known secrets isn't enough, because programs truncate values and change their case. So each word of
 * the log is compared in lower case with the *private* values: those that no trusted revision has in plain text.
 * A word is *distinctive* if it is unlikely to occur in a log by chance. `createWordTest` has four rules:
 *
 * | Rule | Private value | Hidden | Visible |
 * |---|---|---|---|
 * | is a whole value | `plum` | `Plum` | `plumber` |
 * | contains a distinctive word | `https://vault7.example.net` | `eu.vault7.example.net` | `https` |
 * | is a fragment | `vault7.example.net` | `vault7.exam` | `example` |
 * | is in a passphrase | `correct horse battery` | `horse battery` | `horse` alone |
 *
 * Narrowing a rule or raising a minimum length can publish a secret. The opposite only makes logs harder to read.
 */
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

/** Letters, digits and `_`, with `.` and `-` allowed inside. `eu-1.example.net:443` is two words. */
const wordPattern = /[\p{L}\p{M}\w](?:[\p{L}\p{M}\w.-]*[\p{L}\p{M}\w])?/gu;

/** A partly redacted word, such as `<secret>.example.net`. The rest of the word may be private too. */
const wordWithSecret = /(?<![\w.-])(?:[\w.-]*<secret>)+[\w.-]*/g;

/** The `hunter2` in "cannot unmarshal !!str `hunter2...`", an error from Go's YAML parser. */
const truncatedYamlValue = /(?<=`)[^`\n]{1,10}(?=\.\.\.`)/g;

const minValueLength = 4;
const minDistinctiveLength = 6;
/** Go's YAML parser truncates a value to this length. */
const minPlainPrefixLength = 7;

/**
 * Replaces each word that may come from a private value with `<value>`.
 *
 * @param log a log whose known secrets are already replaced with `<secret>`. That must happen first, because a secret
 * can no longer be found once one of its words is replaced.
 */
export function withoutConfigValues(log: string, configs: LoggedConfigs): string {
  const text = log.replace(wordWithSecret, "<value>").replace(truncatedYamlValue, "<value>");
  const isPrivate = createWordTest(text, configs);

  // `position` indexes `wordsOf(text)`, so both must use the same pattern on the same text.
  let position = 0;
  return text.replace(wordPattern, (word) => (isPrivate(word.toLowerCase(), position++) ? "<value>" : word));
}

/** Returns a test for whether to hide a word of `text`, given in lower case with its index in `wordsOf(text)`. */
function createWordTest(text: string, configs: LoggedConfigs): (word: string, position: number) => boolean {
  const { nodeNames, values, valueWords, phraseWords, phrasePairs } = indexPrivateValues(configs);
  const logWords = wordsOf(text).map((word) => word.toLowerCase());

  // Only for speed: few of a config's words occur in a log.
  const lowerText = text.toLowerCase();
  const valueWordsInLog = valueWords.filter((valueWord) => lowerText.includes(valueWord));

  return (word, position) => {
    if (values.has(word)) return true;
    if (valueWordsInLog.some((valueWord) => word.includes(valueWord))) return true;
    if (!nodeNames.has(word) && isFragment(word, { valueWords, phraseWords })) return true;

    const wordWithNeighbors = logWords.slice(Math.max(0, position - 1), position + 2);
    return pairsOf(wordWithNeighbors).some((pair) => phrasePairs.has(pair));
  };
}

/** What a log's words are compared with, all in lower case. */
interface PrivateValueIndex {
  readonly nodeNames: ReadonlySet<string>;
  readonly values: ReadonlySet<string>;
  /** The distinctive words of all values. */
  readonly valueWords: readonly string[];
  /** The distinctive words of the possible passphrases. */
  readonly phraseWords: readonly string[];
  /** Each two adjacent words of the possible passphrases, distinctive or not. */
  readonly phrasePairs: ReadonlySet<string>;
}

function indexPrivateValues(configs: LoggedConfigs): PrivateValueIndex {
  const nodeNames = new Set(configs.nodeNames?.map((name) => name.toLowerCase()));
  const lowerValues = privateValues(configs).map((value) => value.toLowerCase());
  const values = new Set(lowerValues.filter((value) => value.length >= minValueLength && !nodeNames.has(value)));
  const phrases = [...values].flatMap(phrasesOf);
  const distinctiveWordsOf = (texts: readonly string[]) =>
    [...new Set(texts.flatMap(wordsOf))].filter((word) => isDistinctive(word) && !nodeNames.has(word));

  return {
    nodeNames,
    values,
    valueWords: distinctiveWordsOf([...values]),
    phraseWords: distinctiveWordsOf(phrases),
    phrasePairs: new Set(phrases.map(wordsOf).flatMap(pairsOf)),
  };
}

const wordsOf = (text: string): readonly string[] => text.match(wordPattern) ?? [];

/** A line such as `password: correct horse` or `TOKEN=abc`. Captures the name and the value. */
const assignmentLine = /^([^:=\n\r\u2028\u2029]*)[:=](.*)/gm;

/**
 * Lists the possible passphrases in a value. In multiline text, only values with a secret-like name count, because
 * files contain the same ordinary words as error messages.
 */
function phrasesOf(value: string): readonly string[] {
  if (!value.trim().includes("\n")) return [value];
  const assignments = [...value.matchAll(assignmentLine)];
  return assignments.flatMap(([, name = "", phrase = ""]) => (namesSecret(name.trim()) ? phrase : []));
}

/** Lists all pairs of adjacent words. The words of a passphrase are only distinctive in combination. */
function pairsOf(words: readonly string[]): readonly string[] {
  return words.slice(1).map((second, index) => `${words[index]} ${second}`);
}

/**
 * Checks whether a word of the log was cut out of a private word.
 *
 * A distinctive word can come from any position. A plain word must be a prefix that is cut off in mid-word: `cluster`
 * is a fragment of `clusterpass1`, but not of `cluster.local`.
 */
function isFragment(word: string, index: Pick<PrivateValueIndex, "valueWords" | "phraseWords">): boolean {
  if (isDistinctive(word)) return index.valueWords.some((whole) => whole.includes(word));
  if (word.length < minPlainPrefixLength) return false;
  return index.phraseWords.some((whole) => whole.startsWith(word) && /\w/.test(whole.charAt(word.length)));
}

/**
 * Lists the private values of both configs, with their secrets revealed.
 * A pull request's values (`isProposed`) count too, so that a wrong guess at a secret looks the same as a correct one.
 */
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

const shortPlainWord = /^[A-Za-z]{0,11}$/;

/** True for `vault7`, but not for `container`. Hiding every plain word of a manifest would make logs unreadable. */
function isDistinctive(word: string): boolean {
  return word.length >= minDistinctiveLength && !shortPlainWord.test(word);
}
