import {
  type ConfigNode,
  type ConfigPath,
  childrenOf,
  formatPath,
  type ScalarNode,
} from "../../talos/tree/config-node.ts";
import type { MachineConfig } from "../../talos/tree/machine-config.ts";
import { Secret } from "../../talos/tree/secret.ts";
import { SubtreeCache } from "../../talos/tree/subtree-cache.ts";
import { normalizeDocument } from "../compare-configs.ts";
import { documentPlace, isForSecrets, type Place, placeBelow } from "./classify-path.ts";
import { writtenText } from "./placeholders.ts";

/** A `proposed` config comes from a pull request. It may contain guesses, so it never decides what live text is shown. */
export type ConfigSource = "trusted" | "proposed";

/** An index of the texts in Git and their places. It holds no resolved secrets. */
export class ConfigSourceIndex {
  /** Text that readers of a report can see anyway. */
  readonly visibleTexts = new Set<string>();
  /** The subset of `visibleTexts` that doesn't come from a pull request. */
  readonly trustedTexts = new Set<string>();
  /** Whether `add` was called. */
  hasConfigs = false;
  private readonly trustedValues = new Set<string>();
  private readonly trustedLines = new Set<string>();
  private readonly referencePlaces = new Set<string>();
  /** Nodes share most of their config. `get` skips a subtree that it last saw with the same key. */
  private readonly addedPaths = new SubtreeCache<void>();
  private readonly addedPlaces = new SubtreeCache<void>();
  private readonly onVisible: ((text: string) => void) | undefined;

  constructor(onVisible?: (text: string) => void) {
    this.onVisible = onVisible;
  }

  add({ documents }: MachineConfig, source: ConfigSource): void {
    this.hasConfigs = true;
    for (const document of documents) {
      this.addPaths(document.root, [], source);
      this.addPlaces(normalizeDocument(document), documentPlace(document.id), source);
    }
  }

  /** Checks that a trusted revision has this text at this place. */
  hasTrustedValue(text: string, place: Place): boolean {
    return this.trustedValues.has(valueKey(text, place));
  }

  /** Checks that a trusted revision has this line in a text at this place. */
  hasTrustedLine(line: string, place: Place): boolean {
    return this.trustedLines.has(valueKey(line, place));
  }

  /** Checks that a trusted revision has this text anywhere, also as a part of a value. */
  occursInTrustedText(text: string): boolean {
    return [...this.trustedTexts].some((trusted) => trusted.includes(text));
  }

  /** Checks that any revision, even a pull request, has a secret reference at this place. */
  hasReferenceAt({ path }: Place): boolean {
    return this.referencePlaces.has(path);
  }

  addVisible(text: string, source: ConfigSource): void {
    this.visibleTexts.add(text);
    this.onVisible?.(text);
    if (source === "trusted") this.trustedTexts.add(text);
  }

  /** Marks every full path as visible. Messages join keys into paths, which can spell a guess that no single key has. */
  private addPaths(node: ConfigNode, path: ConfigPath, source: ConfigSource): void {
    const text = formatPath(path);
    this.addedPaths.get(node, `${source} ${text}`, () => {
      const children = [...childrenOf(node)];
      if (children.length === 0) this.addVisible(text, source);
      for (const [step, child] of children) this.addPaths(child, [...path, step], source);
    });
  }

  private addPlaces(node: ConfigNode, place: Place, source: ConfigSource): void {
    this.addedPlaces.get(node, `${source} ${place.class} ${place.path}`, () => {
      this.addVisible(place.key, source);
      this.addVisible(node.origin?.file ?? "", source);
      if (node.kind === "scalar") this.addScalar(node, place, source);
      for (const [step, child] of childrenOf(node)) this.addPlaces(child, placeBelow(place, step), source);
    });
  }

  private addScalar(node: ScalarNode, place: Place, source: ConfigSource): void {
    const text = writtenText(node);
    const hasReference = node.value instanceof Secret;
    if (hasReference) this.referencePlaces.add(place.path);
    // Reports show the name of a reference anywhere, but never plain text in a secret field.
    if (hasReference || !isForSecrets(place)) this.addVisible(text, source);
    if (source === "proposed") return;

    this.trustedValues.add(valueKey(text, place));
    if (place.class === "text") for (const line of text.split("\n")) this.trustedLines.add(valueKey(line, place));
  }
}

/** Identifies a text at a place, for use in a set. */
export function valueKey(text: string, { path }: Place): string {
  return JSON.stringify([path, text]);
}
