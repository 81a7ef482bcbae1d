import { type Context, createContext, runInContext } from "node:vm";
import { limitExceeded } from "./template-error.ts";

/** The limits for rendering one template. Lengths are in UTF-16 code units. */
export const defaultTemplateLimits = {
  /** Statements, expressions, loop iterations and comparisons. */
  steps: 2_000_000,
  outputLength: 4_000_000,
  /** Total length of all strings and lists built, including temporary ones. */
  allocated: 32_000_000,
  sourceLength: 1_000_000,
  /** Distinct included files. */
  includes: 64,
  includeDepth: 49,
  /** The time limit, which stops work that the other limits miss. */
  timeoutMs: 5_000,
};

export type Limits = Readonly<typeof defaultTemplateLimits>;

/** A list item counts as much memory as this many characters. */
const charactersPerItem = 8;
/** Reading this many characters counts as one step. */
const charactersPerStep = 8;

/** Counts work and memory, so that a runaway template stops at the same place on every machine. */
export class Meter {
  readonly limits: Limits;
  #steps = 0;
  #allocated = 0;

  constructor(limits: Limits) {
    this.limits = limits;
  }

  step(count = 1): void {
    this.#steps += count;
    if (this.#steps > this.limits.steps) throw limitExceeded(`the template takes more than ${this.limits.steps} steps`);
  }

  /** Counts the work of reading a whole string. Call this before reading the string. */
  scan(text = ""): void {
    this.step(Math.floor(text.length / charactersPerStep));
  }

  /** Counts the memory of a list. Call it before building the list. */
  allocateItems(count: number): void {
    this.allocate(count * charactersPerItem);
  }

  /** Counts the memory of a string. Call it before building the string. */
  allocate(length: number): void {
    const { outputLength, allocated } = this.limits;
    this.#allocated += length;
    if (length > outputLength) throw limitExceeded(`a value is longer than ${outputLength} characters`);
    if (this.#allocated > allocated) throw limitExceeded(`the template builds more than ${allocated} characters`);
  }
}

/**
 * Returns `part`, unless searching for it in `text` could take too long.
 *
 * The time limit can't interrupt V8's string search, so refuse one whose worst case takes more than about a second.
 */
export function searchable(text: string, part: string): string {
  if ((text.length - part.length) * part.length > 1e9) throw limitExceeded("a string is too long to search for");
  return part;
}

let context: Context | undefined;

/**
 * Returns a function that runs synchronous work, and throws `template_limit` when the time is used up.
 *
 * All calls share the time. node:vm is used only for its timeout, which interrupts even a regular expression.
 */
export function createTimeLimit(limitMs: number): <Result>(work: () => Result) => Result {
  let remainingMs = limitMs;
  return (work) => {
    context ??= createContext();
    const startedAt = performance.now();
    try {
      return runInContext("work()", Object.assign(context, { work }), { timeout: Math.max(1, Math.ceil(remainingMs)) });
    } catch (error) {
      if (Object(error).code !== "ERR_SCRIPT_EXECUTION_TIMEOUT") throw error;
      throw limitExceeded(`the template takes longer than ${limitMs} ms`);
    } finally {
      remainingMs -= performance.now() - startedAt;
    }
  };
}
