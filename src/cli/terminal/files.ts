import { createReadStream } from "node:fs";
import { resolve } from "node:path";
import { addAbortSignal, type Readable } from "node:stream";
import { writeFileAtomically } from "../../adapters/workspace/write-file.ts";
import { decodeFile } from "../../shared/decode-text.ts";
import { systemErrorCode, UserError } from "../../shared/errors.ts";
import type { CommandCall } from "./command.ts";

/** The input size limit, which exceeds any config or template but stops endless files such as /dev/zero. */
const maxBytes = 32 * 1024 * 1024;

/** Reads a file, or stdin for `-`. The file can be outside the repository. */
export async function readInput(path: string, directory: string, signal: AbortSignal): Promise<string> {
  if (path === "-") return readText("stdin", addAbortSignal(signal, process.stdin));

  try {
    return await readText(path, createReadStream(resolve(directory, path), { signal }));
  } catch (error) {
    throw inputError(path, error);
  }
}

async function readText(name: string, stream: Readable): Promise<string> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of stream) {
    chunks.push(chunk);
    bytes += chunk.length;
    if (bytes <= maxBytes) continue;
    throw new UserError(`Cannot read ${name}: it is larger than ${maxBytes} bytes`, { code: "input_invalid" });
  }
  return decodeFile(Buffer.concat(chunks), name);
}

/** Turns common file system errors into a `UserError`. */
export function inputError(path: string, error: unknown): unknown {
  const code = systemErrorCode(error);
  const reason = reasons[code];
  if (reason === undefined) return error;

  return new UserError(`Cannot read ${path}: ${reason}`, {
    code: code === "ENOENT" ? "file_missing" : "input_invalid",
    location: { file: path },
  });
}

const reasons: Readonly<Record<string, string>> = {
  ENOENT: "there is no such file",
  EISDIR: "it is a folder",
  EACCES: "permission denied",
};

/** A result as text, and as data for `--json`. */
export interface Result {
  readonly text: string;
  readonly data: object;
  /** Makes the output file readable only by its owner. */
  readonly secret: boolean;
}

/** Writes to the `--output` file, or to stdout. */
export async function writeResult(call: CommandCall, { text: plain, data, secret }: Result): Promise<void> {
  const { options, output, directory } = call;
  const text = output.json ? `${JSON.stringify(data, null, 2)}\n` : plain;
  const path = options.text("output");

  if (path === undefined || path === "-") output.write(text);
  else await writeFileAtomically(resolve(directory, path), text, { replace: true, mode: secret ? 0o600 : 0o644 });
}
