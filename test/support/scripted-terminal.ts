import { PassThrough, Writable } from "node:stream";

interface TerminalOptions {
  readonly isTTY: boolean;
  readonly columns?: number;
  /** Returns the line to type at a prompt, or undefined to close the input. */
  readonly answer: (prompt: string) => string | undefined;
  readonly onOutput?: (text: string) => unknown;
}

/** Creates streams for the CLI that record its output and answer its prompts. */
export function scriptedTerminal({ isTTY, columns, answer, onOutput }: TerminalOptions) {
  // The CLI only reads lines from its input.
  const stdin = Object.assign(new PassThrough(), { isTTY }) as unknown as NodeJS.ReadStream;
  const type = (line?: string) => stdin.push(line === undefined ? null : `${line}\n`);
  let text = "";
  const write = (chunk: Buffer, _: string, done: () => void) => {
    text += chunk;
    onOutput?.(String(chunk));
    if (String(chunk).endsWith(": ")) type(answer(String(chunk)));
    done();
  };
  return { stdin, stdout: Object.assign(new Writable({ write }), { isTTY, columns }), text: () => text };
}
