import type { MachineConfig } from "../../talos/tree/machine-config.ts";
import { SubtreeCache } from "../../talos/tree/subtree-cache.ts";
import { type ConfigSource, ConfigSourceIndex } from "./config-sources.ts";
import { createNameFinder } from "./create-name-finder.ts";
import { findShapes } from "./find-shapes.ts";
import { isOrdinary } from "./looks-secret.ts";
import { squeeze, ValueIndex, type ValueMatch } from "./match-values.ts";
import { type PlaceholderKind, replaceRanges } from "./placeholders.ts";
import type { SafeText } from "./redacted.ts";
import { secretForms, secretParts } from "./secret-forms.ts";
import { splitHostname } from "./split-hostname.ts";

type SecretRange = ValueMatch & { readonly kind?: PlaceholderKind };
/** Which random-looking tokens are hidden: all in `text`, all but UUIDs in a `setting`, and none if `public`. */
type Context = "setting" | "text" | "public";

/** The shortest text that is searched for, not counting whitespace and quotes. */
const minSearchLength = 6;
const maxCachedTexts = 1000;
const maxCachedLength = 1000;
/** Matches the name of a dynamically provisioned volume, or of a Longhorn replica's folder. Both only look random. */
const provisionedVolume = /^pvc-[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}(-[0-9a-f]{8})?$/;

export interface Scrubber {
  /** Puts a placeholder in place of each secret that it finds, and of the ranges in `more`. */
  replace(text: string, context: Context, more?: readonly ValueMatch[]): string;
}

/**
 * The values that must not be shown, in all their encodings.
 *
 * Text that is visible in Git is never redacted as a known secret. For example, a pull request adds 1,000 labels with
 * guesses at a password. If the report hid one of them, the author would know the password. Text from a node goes
 * through `forLive`, which spares only the text of a trusted revision. Otherwise a right guess would uncover the
 * password in the node's text.
 *
 * | Method             | For a value that is                       | Effect                                   |
 * |--------------------|-------------------------------------------|------------------------------------------|
 * | `addSecret`        | secret. Use this method by default        | hidden everywhere, or by key if short    |
 * | `addEvenIfCommon`  | secret, and has no key to be hidden under | hidden everywhere, or ignored if short   |
 * | `addNames`         | a hostname, an address or an object name  | like `addSecret`, and in all live text   |
 * | `addSuspect`       | possibly secret                           | hidden unless it looks ordinary          |
 * | `addProposed`      | a secret that a pull request chose        | only reported by `hasProposed`           |
 */
export class KnownSecrets implements Scrubber {
  private readonly sourceIndex: ConfigSourceIndex;
  /** The `valueKey` of each live value in the place of a reference. */
  readonly liveValues = new Set<string>();
  /** The subtrees that were already scanned for secrets (`learnedTrees`) and for image digests (`searchedTrees`). */
  readonly learnedTrees = new SubtreeCache<void>();
  readonly searchedTrees = new SubtreeCache<void>();
  /** Live values that Git lacks are hidden even in ordinary fields. */
  hidesUnknown: boolean;
  /** A program may have rendered secrets into the files, so anything that looks secret is hidden in every place. */
  mayBeRendered = false;
  /** The *forms* (plain, base64, URL-encoded and so on) of the secrets that are redacted everywhere. */
  private readonly index = new ValueIndex();
  /** The forms of the secrets that a pull request controls. */
  private readonly proposedIndex = new ValueIndex();
  /** Caches the forms that occur in a set of texts from Git. */
  private readonly formsInGit = new Map<ReadonlySet<string>, ReadonlySet<string>>();
  /** Caches `text`, because the progress of an operation repeats the same words with each update. */
  private readonly redactedTexts = new Map<string, SafeText>();
  private readonly kindByValue = new Map<string, PlaceholderKind>();
  /** `key=value` for each secret that is too short or too common to redact everywhere. */
  private readonly shortSecrets = new Set<string>();
  /** The hostnames that came from a reference, without their domains. */
  readonly hostnames = new Set<string>();
  private readonly names = new Set<string>();
  private findNames = createNameFinder([]);
  private readonly publicTokens = new Set<string>();
  private readonly seenByScope = new Map<string, Set<string>>();

  constructor(hidesUnknown: boolean, onVisible?: (text: string) => void) {
    this.sourceIndex = new ConfigSourceIndex(onVisible);
    this.hidesUnknown = hidesUnknown;
  }

  /** What Git contains. Only `addSource` and `addVisible` can extend it, because they also clear the caches. */
  get sources(): Omit<ConfigSourceIndex, "add" | "addVisible"> {
    return this.sourceIndex;
  }

  /** Records a value in a scope, such as a field's path, and returns true only the first time. */
  markSeen(value: string, scope: string): boolean {
    const values = this.seenByScope.get(scope) ?? new Set<string>();
    if (values.has(value)) return false;
    this.seenByScope.set(scope, values.add(value));
    return true;
  }

  addSource(config: MachineConfig, source: ConfigSource): void {
    this.sourceIndex.add(config, source);
    this.clearCaches();
  }

  addVisible(texts: readonly string[]): void {
    for (const text of texts) this.sourceIndex.addVisible(text, "proposed");
    this.clearCaches();
  }

  /** Redacts a value everywhere. A word or a short value is redacted only as the whole value of the same key. */
  addSecret(value: string, kind: PlaceholderKind, { key = "", isWord = false } = {}): void {
    if (value === "" || this.kindByValue.has(value)) return;
    if (isWord || !isDistinctive(value)) {
      this.shortSecrets.add(`${key}=${value}`);
      return;
    }
    this.addEvenIfCommon(value, kind);
  }

  /** Redacts names. Our own messages may have a plain word by chance, so such a name is only hidden in live text. */
  addNames(names: readonly string[]): void {
    for (const name of names) {
      this.names.add(name);
      const isWord = /^[a-z]{0,11}$/i.test(name);
      // Kubernetes writes a hostname in lower case.
      for (const form of [name, name.toLowerCase()]) this.addSecret(form, "secret", { isWord });
    }
    this.findNames = createNameFinder(this.names);
  }

  /** Redacts a resolved hostname like a name, unless Git has it. Talos and Kubernetes show it without its domain. */
  addHostname(value: string): void {
    const { hostname } = splitHostname(value);
    if (this.hostnames.has(hostname) || this.sources.visibleTexts.has(hostname)) return;

    const find = createNameFinder([hostname]);
    if ([...this.sources.trustedTexts].some((text) => text.includes(hostname) && find(text).length > 0)) return;
    this.hostnames.add(hostname);
    this.addNames([hostname]);
  }

  /** Redacts a value of six or more characters everywhere, even if it is a plain word or number. */
  addEvenIfCommon(value: string, kind: PlaceholderKind = "secret"): void {
    if (squeeze(value).length < minSearchLength) return;
    this.kindByValue.set(value, kind);
    for (const part of [value, ...secretParts(value)]) this.addForms(this.index, part, value);
  }

  /** Records a secret that a pull request controls. It is only used to hide whole live values that aren't in Git. */
  addProposed(value: string): void {
    if (!isDistinctive(value) || !this.markSeen(value, "proposed")) return;
    for (const part of [value, ...secretParts(value)]) this.addForms(this.proposedIndex, part, value);
  }

  hasProposed(text: string): boolean {
    return this.proposedIndex.find(text).length > 0;
  }

  /**
   * Records text that may contain a secret. Its secret-looking parts are redacted, and so is all of it unless ordinary.
   */
  addSuspect(value: string): void {
    for (const part of shapesIn(value)) this.addSecret(part, "secret");
    if (value.length >= 8 && !isOrdinary(value)) this.addForms(this.index, value, value);
  }

  addPublic(token: string): void {
    this.publicTokens.add(token);
    this.redactedTexts.clear();
  }

  /** Redacts one of our own messages. Use `forLive` for text from a node. */
  text = (text: string) => {
    const cached = this.redactedTexts.get(text);
    if (cached !== undefined) return cached;

    const redacted = this.replace(text, "text") as SafeText;
    if (this.redactedTexts.size >= maxCachedTexts) this.redactedTexts.clear();
    if (text.length <= maxCachedLength) this.redactedTexts.set(text, redacted);
    return redacted;
  };

  isPublic = (token: string): boolean => this.publicTokens.has(token) || provisionedVolume.test(token);

  /** Checks whether the whole value is a known secret. */
  isWhole(value: string, key: string): boolean {
    return this.kindByValue.has(value) || this.shortSecrets.has(`${key}=${value}`);
  }

  /** Redacts text that comes from a node. Secrets stay hidden even if a pull request has guessed them. */
  readonly forLive: Scrubber = {
    replace: (text, context, more = []) => {
      const known = [...this.find(text, this.sources.trustedTexts), ...this.findNames(text)];
      return this.replaceShapesAndRanges(text, context, [...known, ...more]);
    },
  };

  /** Redacts text from Git or from us. Use `forLive` for text from a node. */
  replace(text: string, context: Context, more: readonly ValueMatch[] = []): string {
    return this.replaceShapesAndRanges(text, context, [...this.find(text), ...more]);
  }

  /** Finds the known secrets in a text, except those that occur in the `visible` texts. */
  find(text: string, visible: ReadonlySet<string> = this.sources.visibleTexts): readonly SecretRange[] {
    const matches = this.index.find(text, (form) => !this.formsIn(visible).has(form));
    return matches.map((match) => ({ ...match, kind: this.kindByValue.get(match.value) }));
  }

  private replaceShapesAndRanges(text: string, context: Context, ranges: readonly SecretRange[]): string {
    const isPublic = context === "public" ? () => true : this.isPublic;
    const shapes = findShapes(text, { context: context === "text" ? context : "setting", isPublic });
    return replaceRanges(text, [...shapes, ...ranges]);
  }

  private formsIn(texts: ReadonlySet<string>): ReadonlySet<string> {
    const forms = this.formsInGit.get(texts) ?? this.index.findForms(texts);
    this.formsInGit.set(texts, forms);
    return forms;
  }

  /** Call this with each change to the secrets or to the visible texts. */
  private clearCaches(): void {
    this.formsInGit.clear();
    this.redactedTexts.clear();
  }

  /** Indexes all encodings of `part`, which is a piece (or all) of the secret `value`. */
  private addForms(index: ValueIndex, part: string, value: string): void {
    this.clearCaches();
    for (const form of secretForms(part)) {
      const compactForm = squeeze(form);
      if (compactForm.length >= minSearchLength) index.add(compactForm, value);
    }
  }
}

/** Checks that a value is long enough not to occur by chance. */
function isDistinctive(value: string): boolean {
  const { length } = squeeze(value);
  return length >= 8 || (length >= minSearchLength && !/^([0-9]+|[a-z]+)$/i.test(value));
}

function shapesIn(value: string): readonly string[] {
  return findShapes(value, { context: "text", isPublic: () => false })
    .filter((shape) => shape.kind === "secret")
    .map((shape) => value.slice(shape.start, shape.end));
}
