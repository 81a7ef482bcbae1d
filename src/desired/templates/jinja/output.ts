import type { SourceLocation } from "../../../shared/errors.ts";
import { limitExceeded } from "./template-error.ts";

type Origin = SourceLocation | undefined;

/** A use of an undefined variable on a template line. */
export interface UndefinedUse {
  /** The name as written in the template, such as `ENV.SITE`. */
  readonly name: string;
  readonly location: SourceLocation;
  /** `printed`: rendered as empty. `tested`: used in an `if`. `optional`: possibly intended, as with a default. */
  readonly use: "printed" | "tested" | "optional";
}

export interface RenderedText {
  readonly text: string;
  /** For each line of the text, the template line that wrote it. */
  readonly origins: readonly Origin[];
  readonly blanks?: readonly UndefinedUse[];
}

/** Collects text. A line's origin is the template line that wrote its first visible character. */
export class TemplateOutput implements RenderedText {
  text = "";
  readonly origins: Origin[] = [undefined];
  readonly #maxLength: number;
  #lineIsBlank = true;

  constructor(maxLength: number) {
    this.#maxLength = maxLength;
  }

  write(text: string, originOf: (line: number) => Origin): void {
    this.text += text;
    if (this.text.length > this.#maxLength)
      throw limitExceeded(`the output is longer than ${this.#maxLength} characters`);

    text.split("\n").forEach((line, index, lines) => {
      if (index > 0) {
        this.origins.push(undefined);
        this.#lineIsBlank = true;
      }
      const isAfterFinalNewline = line === "" && index === lines.length - 1;
      if (!this.#lineIsBlank || isAfterFinalNewline) return;

      // Whitespace gives a line a provisional origin, which the first visible character replaces.
      this.#lineIsBlank = !/\S/.test(line);
      const last = this.origins.length - 1;
      if (!this.#lineIsBlank || this.origins[last] === undefined) this.origins[last] = originOf(index);
    });
  }

  finish(addNewline: boolean): RenderedText {
    if (addNewline) return { text: `${this.text}\n`, origins: this.origins };
    const lastLineIsEmpty = this.text === "" || this.text.endsWith("\n");
    return { text: this.text, origins: lastLineIsEmpty ? this.origins.slice(0, -1) : this.origins };
  }
}

/** Keeps the origins of text from `set` and `filter` blocks, which is printed somewhere else. */
export class CapturedOrigins extends Map<string, readonly Origin[]> {
  /** Stores the origins of a text with several lines. If two blocks produce the same text, its origin is unknown. */
  remember(text: string, origins: readonly Origin[] | undefined): void {
    if (origins === undefined || !text.includes("\n")) return;

    const earlier = this.get(text) ?? origins;
    const common = origins.map((origin, index) =>
      origin?.file === earlier[index]?.file && origin?.line === earlier[index]?.line ? origin : undefined,
    );
    this.set(text, common);
  }
}
