/** Reads Git's objects through one long-running process for each folder, because starting Git costs more than a read. */

import { spawn } from "node:child_process";
import type { Socket } from "node:net";
import { decodeFile } from "../../shared/decode-text.ts";
import { UserError } from "../../shared/errors.ts";
import { once } from "../../shared/memoize.ts";
import { gitCommand } from "./git-command.ts";

const maxFileBytes = 4 * 1024 * 1024;
/** How long an unused process waits for the next read. */
const idleMs = 1000;

interface Blob {
  readonly path: string;
  /** The ID of the Git object. */
  readonly id: string;
}

const readers = new Map<string, BlobReader>();

/**
 * Reads a file's text from Git's objects.
 *
 * @throws UserError `input_invalid` if it is too large or not text, or if Git fails, as in a partial clone that is offline
 */
export async function readBlob(folder: string, blob: Blob, signal?: AbortSignal): Promise<string> {
  const reader = once(readers, folder, () => new BlobReader(folder));
  return decodeFile(await reader.read(blob, signal), blob.path);
}

/** Sends one request at a time, so that a failure only affects the file that caused it. */
class BlobReader {
  private readonly folder: string;
  private batch: Batch | undefined;
  private turn: Promise<unknown> = Promise.resolve();
  private idleTimer: NodeJS.Timeout | undefined;

  constructor(folder: string) {
    this.folder = folder;
  }

  read(blob: Blob, signal: AbortSignal | undefined): Promise<Buffer> {
    const content = this.turn.then(() => this.readNow(blob, signal));
    this.turn = content.catch(() => undefined);
    return content;
  }

  private async readNow(blob: Blob, signal: AbortSignal | undefined): Promise<Buffer> {
    signal?.throwIfAborted();
    clearTimeout(this.idleTimer);
    signal?.addEventListener("abort", this.stop);
    this.batch ??= startBatch(this.folder);

    try {
      return await request(this.batch, blob);
    } catch (error) {
      // The rest of the reply may still be in the pipe, so the next read needs a new process.
      this.stop();
      signal?.throwIfAborted();
      throw error;
    } finally {
      signal?.removeEventListener("abort", this.stop);
      this.idleTimer = setTimeout(this.stop, idleMs).unref();
    }
  }

  private readonly stop = () => {
    this.batch?.child.stdout.destroy();
    this.batch?.child.kill();
    this.batch = undefined;
  };
}

type Batch = ReturnType<typeof startBatch>;

function startBatch(folder: string) {
  const { args, env } = gitCommand(folder, ["cat-file", "--batch"]);
  const child = spawn("git", args, { env, stdio: ["pipe", "pipe", "ignore"] });
  // A failure also ends the output, which `request` reports.
  for (const emitter of [child, child.stdin]) emitter.on("error", () => undefined);
  child.unref();

  // Node.js implements a child's pipes as sockets.
  const output = child.stdout as Socket;
  const chunks: AsyncIterator<Buffer> = output[Symbol.asyncIterator]();
  return { child, output, chunks };
}

/**
 * Asks for one object. Git replies with `<id> blob <size>\n<content>\n`, or with `<id> missing\n`.
 * See https://git-scm.com/docs/git-cat-file#_batch_output.
 */
async function request({ child, output, chunks }: Batch, blob: Blob): Promise<Buffer> {
  const nextChunk = async () => {
    // Only a pending read keeps this program running. Git exits when its input closes.
    output.ref();
    const chunk = await chunks.next().finally(() => output.unref());
    if (chunk.done) throw gitFailed(blob);
    return chunk.value;
  };

  child.stdin.write(`${blob.id}\n`);
  let start = await nextChunk();
  while (!start.includes("\n")) start = Buffer.concat([start, await nextChunk()]);

  const headerBytes = start.indexOf("\n") + 1;
  const [, type, size] = start.toString("latin1", 0, headerBytes).split(" ");
  const contentBytes = Number(size);
  if (type !== "blob") throw gitFailed(blob);
  if (contentBytes > maxFileBytes) throw refused(blob, `it is larger than ${maxFileBytes} bytes`);

  const parts = [start.subarray(headerBytes)];
  for (let received = start.length - headerBytes; received <= contentBytes;) {
    const chunk = await nextChunk();
    parts.push(chunk);
    received += chunk.length;
  }
  return Buffer.concat(parts, contentBytes);
}

function gitFailed(blob: Blob): UserError {
  return refused(blob, "git failed", `Run \`git cat-file -t ${blob.id.slice(0, 12)}\` to see why.`);
}

function refused({ path }: Blob, reason: string, hint?: string): UserError {
  return new UserError(`Cannot read ${path}: ${reason}`, { code: "input_invalid", hint });
}
