import type { Readable } from "node:stream";

/** The number of unread chunks above which the stream pauses until all chunks are read. */
const maxUnread = 8;

/**
 * Makes `for await` read the stream through its `data` events. Call it before the response arrives.
 *
 * Node's own iterator throws "Premature close" if the whole response arrived before the first read, as is common with
 * apid (https://github.com/nodejs/node/issues/63249). It also copies buffered chunks, which slows down snapshots.
 * `events.on` would work, but takes 32 KiB for each call, and a plan of 100 nodes makes a thousand.
 */
export function readByEvents<Stream extends Readable>(stream: Stream): Stream {
  const chunks = new Chunks(stream);
  return Object.assign(stream, { [Symbol.asyncIterator]: () => chunks.read() });
}

type Ending = { readonly kind: "closed" } | { readonly kind: "failed"; readonly error: unknown };

class Chunks {
  readonly #stream: Readable;
  readonly #unread: unknown[] = [];
  #ending: Ending | undefined;
  #wakeReader: (() => void) | undefined;

  constructor(stream: Readable) {
    this.#stream = stream;
    stream.on("data", this.#add);
    stream.on("error", (error) => this.#end({ kind: "failed", error }));
    stream.on("end", () => this.#end({ kind: "closed" }));
    stream.on("close", () => this.#end({ kind: "closed" }));
  }

  /** Yields all chunks that have arrived, even if the stream has failed since. */
  async *read(): AsyncGenerator<unknown, void> {
    try {
      while (this.#unread.length > 0 || this.#ending === undefined) {
        if (this.#unread.length > 0) yield this.#take();
        else await this.#untilEvent();
      }
    } finally {
      this.#stream.off("data", this.#add);
    }

    if (this.#ending.kind === "failed") throw this.#ending.error;
    // Closing drops buffered chunks, even if the trailers have already reported success.
    if (!this.#stream.readableEnded) throw new Error("the stream closed before its end");
  }

  readonly #add = (chunk: unknown): void => {
    this.#unread.push(chunk);
    if (this.#unread.length > maxUnread) this.#stream.pause();
    this.#wakeReader?.();
  };

  #take(): unknown {
    const chunk = this.#unread.shift();
    if (this.#unread.length === 0 && this.#stream.isPaused()) this.#stream.resume();
    return chunk;
  }

  #untilEvent(): Promise<void> {
    return new Promise((resolve) => {
      this.#wakeReader = resolve;
    });
  }

  #end(ending: Ending): void {
    this.#ending ??= ending;
    this.#stream.off("data", this.#add);
    this.#wakeReader?.();
  }
}
