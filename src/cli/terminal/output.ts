import type { Writable } from "node:stream";
import type { PlanProgress } from "../../plan/plan-changes.ts";
import { type HintSubject, inTerminal, type Reader } from "../../report/complete-hint.ts";
import type { TerminalOptions } from "../../report/text/terminal.ts";

export interface OutputStream extends Writable {
  readonly isTTY?: boolean;
  readonly columns?: number;
  readonly rows?: number;
}

export interface OutputSettings {
  readonly stdout: OutputStream;
  readonly stderr: OutputStream;
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** False for `--no-color`. */
  readonly color: boolean;
  readonly json: boolean;
  readonly verbose: boolean;
  /** See `Output.reader`. Undefined until the command line is parsed. */
  readonly reader?: Reader;
  readonly subject?: HintSubject;
}

/** Results go to stdout. Progress, notes and errors go to stderr. */
export interface Output {
  readonly json: boolean;
  readonly verbose: boolean;
  readonly color: { readonly stdout: boolean; readonly stderr: boolean };
  /** The options of this call, which are added to the commands that hints suggest. */
  readonly reader: Reader;
  readonly subject: HintSubject;
  /** How to render text for stdout. */
  readonly terminal: TerminalOptions;
  write(text: string): void;
  writeJson(value: unknown): void;
  /** Writes a line to stderr. */
  say(line: string): void;
  /** Overwrites the status line on a terminal. Elsewhere, prints only with `--verbose`. */
  progress(line: string): void;
  /** Whether stderr is a terminal that can redraw lines. */
  readonly isLive: boolean;
  /** The size of stderr's terminal. */
  readonly size: { readonly columns: number; readonly rows: number };
  /** Replaces the lines drawn before. Lines must not be wider than the terminal. */
  draw(lines: readonly string[]): void;
  /** Prevents the drawn lines from being erased. Call this after the user has answered a prompt. */
  release(): void;
  clearProgress(): void;
}

const eraseLine = "\u001b[2K";
const cursorUp = "\u001b[1A";

/** Creates the CLI's output. It erases the progress lines before it writes anything else. */
export function createOutput(settings: OutputSettings): Output {
  const { stdout, stderr, json, verbose } = settings;
  const isLive = stderr.isTTY === true && settings.environment["TERM"] !== "dumb";

  let drawnLines = 0;
  const eraseSequence = () => `\r${eraseLine}${(cursorUp + eraseLine).repeat(Math.max(0, drawnLines - 1))}`;
  const clearProgress = () => {
    if (drawnLines > 0) stderr.write(eraseSequence());
    drawnLines = 0;
  };
  const draw = (lines: readonly string[]) => {
    if (!isLive) return;
    stderr.write(`${eraseSequence()}${lines.join("\n")}`);
    drawnLines = lines.length;
  };
  const writeTo = (stream: OutputStream, text: string) => {
    clearProgress();
    stream.write(text);
  };

  return {
    json,
    verbose,
    reader: settings.reader ?? inTerminal,
    subject: settings.subject ?? {},
    color: { stdout: wantsColor(stdout, settings), stderr: wantsColor(stderr, settings) },
    // A terminal of unknown size reports 0 columns.
    terminal: { color: wantsColor(stdout, settings), width: (stdout.isTTY && stdout.columns) || 100 },
    write: (text) => writeTo(stdout, text),
    writeJson: (value) => writeTo(stdout, `${JSON.stringify(value, null, 2)}\n`),
    say: (line) => writeTo(stderr, `${line}\n`),
    progress: (line) => {
      if (isLive) draw([line.slice(0, Math.max(10, (stderr.columns || 80) - 1))]);
      else if (verbose) stderr.write(`${line}\n`);
    },
    isLive,
    get size() {
      return { columns: stderr.columns || 80, rows: stderr.rows || 24 };
    },
    draw,
    release: () => {
      drawnLines = 0;
    },
    clearProgress,
  };
}

/** Decides whether a stream gets colors. Follows https://no-color.org, and FORCE_COLOR as Node reads it. */
function wantsColor(stream: OutputStream, { environment, color }: OutputSettings): boolean {
  if (!color || (environment["NO_COLOR"] ?? "") !== "") return false;

  const forced = environment["FORCE_COLOR"] ?? "";
  if (forced !== "") return forced !== "0" && forced !== "false";
  return stream.isTTY === true && environment["TERM"] !== "dumb";
}

/**
 * Creates a listener that shows a plan's progress in the status line.
 *
 * Counts nodes, not steps: with a base each node is rendered twice.
 */
export function progressLine(output: Output): (progress: PlanProgress) => void {
  const done = { rendered: new Set<string>(), read: new Set<string>() };
  return ({ step, node, total }) => {
    done[step].add(node);
    output.progress(`${step} ${done[step].size}/${total}: ${node}`);
  };
}
