/** Learns secrets from configs, and removes them from text, documents and plans. */

import { withoutUrlQueries } from "../../shared/without-url-queries.ts";
import type { MapNode } from "../../talos/tree/config-node.ts";
import type { DocumentId, MachineConfig } from "../../talos/tree/machine-config.ts";
import type { Plan } from "../plan.ts";
import type { ConfigSource } from "./config-sources.ts";
import { withoutMarkup } from "./encoded-forms.ts";
import { KnownSecrets } from "./known-secrets.ts";
import { allowImageDigests, learnConfig, learnProposed } from "./learn-config.ts";
import { looksRandom } from "./looks-secret.ts";
import { redactData, type Safe } from "./redact-data.ts";
import { type LoggedConfigs, withoutConfigValues } from "./redact-log.ts";
import { redactError, redactPlan } from "./redact-plan.ts";
import { redactTree } from "./redact-tree.ts";
import type { SafeError, SafePlan, SafeText, SafeTree } from "./redacted.ts";

/**
 * Use it in this order: `addSource`, `learn`, `learnProposed`, and then the methods that redact.
 *
 * A pull request may contain guesses at a secret. Hiding only the correct guess would confirm it, so text that is
 * *visible* in Git is never redacted as a learned secret, except by `liveText` and `log`.
 */
export interface Redactor {
  /** Records a config from Git, before `learn`. Only its references are read, never their values. */
  addSource(config: MachineConfig, source: ConfigSource): void;
  /** Hides every live value that Git lacks. Call it if a revision that may have references wasn't read. */
  hideUnknown(): void;
  /** Declares that the files may contain rendered secrets. Call it if earlier workflow steps wrote to their folder. */
  expectRendered(): void;
  /** Records text that wasn't derived from a secret, such as node names. Learned secrets aren't redacted from it. */
  addVisible(texts: readonly string[]): void;
  /** Learns the secrets of a live or approved config. Learn all configs before you show anything. */
  learn(config: MachineConfig): void;
  /** Learns an unapproved config, after the live ones. Values that its author controls aren't redacted from messages. */
  learnProposed(config: MachineConfig): void;
  learnValue(value: string): void;
  /** Learns private hostnames, addresses and object names. A short name or a plain word is only hidden in live text. */
  learnNames(names: readonly string[]): void;
  /** The hostnames among the learned secrets, which a node may only get during an operation. */
  readonly secretHostnames: ReadonlySet<string>;
  /** Marks a random-looking token, such as a digest or a pod name, as public. Learned secrets stay redacted. */
  allow(token: string): void;
  /** Redacts learned secrets that aren't visible, in any encoding, and anything that looks like a secret. */
  text(text: string): SafeText;
  /**
   * Redacts text from a node that hasn't seen the pull request, and removes the queries of its URLs.
   * Hides a secret even if the pull request has it.
   */
  liveText(text: string): string;
  /** Redacts the log of a node's service or pod like `liveText`, and also hides the private values of these configs. */
  log(text: string, configs: LoggedConfigs): string;
  tree(document: MapNode, id: DocumentId): SafeTree;
  /** Redacts every string in plain data. */
  data<T>(value: T): Safe<T>;
  /** Redacts a plan, and never throws. A node whose redaction fails is `withheld`. */
  plan(plan: Plan): SafePlan;
  error(error: unknown): SafeError;
  /**
   * Checks that no learned secret remains in the text, in any encoding. This is the last check before publishing.
   * `except` lists public text to ignore, such as the repository's URL, whose owner may also be a registry user name.
   */
  isClean(text: string, options?: { readonly except?: readonly string[] }): boolean;
  /**
   * Checks a plan for learned secrets before publishing. Only long random values count, so that withholding a plan
   * can't confirm a guess.
   */
  containsRandomSecret(text: string): boolean;
}

interface RedactorOptions {
  /** Hides live text that isn't in Git. Set it for reports that go to GitHub, even to a private repository. */
  readonly hidesLiveOnlyText?: boolean;
  /** Called with each text that is recorded as visible, and therefore isn't redacted as a learned secret. */
  readonly onVisible?: (text: string) => void;
}

/** Creates a redactor that knows no secret yet. */
export function createRedactor({ hidesLiveOnlyText = false, onVisible }: RedactorOptions = {}): Redactor {
  const secrets = new KnownSecrets(hidesLiveOnlyText, onVisible);
  const { text } = secrets;
  return {
    addSource(config, source) {
      secrets.addSource(config, source);
      allowImageDigests(config, secrets);
    },
    hideUnknown() {
      secrets.hidesUnknown = true;
    },
    expectRendered() {
      secrets.mayBeRendered = true;
    },
    addVisible: (texts) => secrets.addVisible(texts),
    learn: (config) => learnConfig(config, secrets),
    learnProposed: (config) => learnProposed(config, secrets),
    learnValue: (value) => secrets.addSecret(value, "secret"),
    learnNames: (names) => secrets.addNames(names),
    secretHostnames: secrets.hostnames,
    allow: (token) => secrets.addPublic(token),
    text,
    liveText: (live) => withoutUrlQueries(secrets.forLive.replace(live, "text")),
    log: (log, configs) => withoutUrlQueries(withoutConfigValues(secrets.forLive.replace(log, "text"), configs)),
    tree: (document, id) => redactTree(document, id, secrets),
    data: (value) => redactData(value, text),
    plan: (plan) => redactPlan(plan, secrets),
    error: (error) => redactError(error, text),
    isClean: (published, { except = [] } = {}) => {
      // Leave a separator, so that the text on both sides of an exception can't join into a match.
      const checked = except.reduce(
        (rest, publicText) => (publicText === "" ? rest : rest.replaceAll(publicText, "\u0000")),
        published,
      );
      return withoutMarkup(checked).every((variant) => secrets.find(variant).length === 0);
    },
    containsRandomSecret: (published) =>
      withoutMarkup(published).some((variant) =>
        secrets.find(variant).some(({ start, end }) => looksRandom(variant.slice(start, end))),
      ),
  };
}
