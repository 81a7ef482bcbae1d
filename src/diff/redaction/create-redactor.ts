/** Learns secrets from configs, and removes them from text, documents and plans. */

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

export interface Redactor {
  /** Records a config from Git, before `learn`. Only its references are read, never their values. */
  addSource(config: MachineConfig, source: ConfigSource): void;
  /** Hides every live value that Git lacks. Call it if a revision that may have references wasn't read. */
  hideUnknown(): void;
  /** Call this if the files aren't from Git, but from a folder that earlier steps of a workflow have written to. */
  expectRendered(): void;
  /** Records text that was made without any secret, such as node names. No learned value hides it. */
  addVisible(texts: readonly string[]): void;
  /** Learns the secrets of a live or approved config. Learn all configs before you show anything. */
  learn(config: MachineConfig): void;
  /** Learns a desired config, after the live ones. Values that its author can choose hide no message. */
  learnProposed(config: MachineConfig): void;
  learnValue(value: string): void;
  /** Marks a random-looking token, such as a digest or a pod name, as public. Learned secrets stay redacted. */
  allow(token: string): void;
  /** Redacts known secrets in any encoding, and anything that looks like a secret. */
  text(text: string): SafeText;
  /** Redacts text from a node that hasn't seen the pull request. A guessed secret stays hidden. */
  liveText(text: string): string;
  /** Redacts the log of a node's service or pod, which can quote these configs. */
  log(text: string, configs: LoggedConfigs): string;
  tree(document: MapNode, id: DocumentId): SafeTree;
  /** Redacts every string in plain data. */
  data<T>(value: T): Safe<T>;
  /** Redacts a plan, and never throws. A node whose redaction fails is `withheld`. */
  plan(plan: Plan): SafePlan;
  error(error: unknown): SafeError;
  /**
   * The last check before publishing: false if a learned secret remains in any encoding.
   * `except` lists public text, such as the repository's URL. Its owner may also be a registry's user name.
   */
  isClean(text: string, options?: { readonly except?: readonly string[] }): boolean;
  /** The last check for a plan. It looks only for long random values, so that a withheld plan confirms no guess. */
  hasKey(text: string): boolean;
}

interface RedactorOptions {
  /** Whether the reports go to GitHub. Live text that Git lacks is then hidden. */
  readonly isPosted?: boolean;
  /** Gets each text that no learned value hides. */
  readonly onVisible?: (text: string) => void;
}

/** Creates a redactor that knows no secret yet. */
export function createRedactor({ isPosted = false, onVisible }: RedactorOptions = {}): Redactor {
  const secrets = new KnownSecrets(isPosted, onVisible);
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
    allow: (token) => secrets.addPublic(token),
    text,
    liveText: (live) => secrets.forLive.replace(live, "text"),
    log: (log, configs) => withoutConfigValues(secrets.forLive.replace(log, "text"), configs),
    tree: (document, id) => redactTree(document, id, secrets),
    data: (value) => redactData(value, text),
    plan: (plan) => redactPlan(plan, secrets),
    error: (error) => redactError(error, text),
    isClean: (published, { except = [] } = {}) => {
      const checked = except.reduce(
        (rest, known) => (known === "" ? rest : rest.replaceAll(known, "\u0000")),
        published,
      );
      return withoutMarkup(checked).every((variant) => secrets.find(variant).length === 0);
    },
    hasKey: (published) =>
      withoutMarkup(published).some((variant) =>
        secrets.find(variant).some(({ start, end }) => looksRandom(variant.slice(start, end))),
      ),
  };
}
