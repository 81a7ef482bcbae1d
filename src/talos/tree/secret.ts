import { inspect } from "node:util";

/** Part of a value: what one reference resolved to, or the plain text next to it. */
export interface SecretPiece {
  readonly text: string;
  readonly reference?: string;
}

/** Joins pieces into the whole value, with its secrets in plain text. */
export const joinPieces = (pieces: readonly SecretPiece[]): string => pieces.map(({ text }) => text).join("");

const placeholder = "<secret>";

/** Holds a secret value, and always prints as `<secret>`. Only `reveal()` and `revealPieces()` return the value. */
export class Secret {
  readonly #value: string;
  /** The references that went into the value, as written in the repository (`ak://talos/MACHINE_TOKEN`). */
  readonly references: readonly string[];
  readonly #pieces: readonly SecretPiece[];

  constructor(value: string, references: readonly string[], pieces: readonly SecretPiece[] = [{ text: value }]) {
    this.#value = value;
    this.references = references;
    this.#pieces = pieces;
  }

  /** Returns the plain value, for a node's config, a comparison or redaction. It must never reach a report or a log. */
  reveal(): string {
    return this.#value;
  }

  /** Returns the plain value in pieces, for redaction. */
  revealPieces(): readonly SecretPiece[] {
    return this.#pieces;
  }

  toString(): string {
    return placeholder;
  }

  toJSON(): string {
    return placeholder;
  }

  [Symbol.toPrimitive](): string {
    return placeholder;
  }

  [inspect.custom](): string {
    return placeholder;
  }
}
