import { PassThrough, Readable } from "node:stream";
import { expect, test } from "vitest";
import { readByEvents } from "../../../../src/adapters/talos/connection/read-by-events.ts";

async function collect(stream: Readable): Promise<readonly string[]> {
  const chunks: string[] = [];
  for await (const chunk of readByEvents(stream)) chunks.push(chunk.toString());
  return chunks;
}

const many = Array.from({ length: 100 }, (_, index) => `${index},`);

test("readByEvents() yields every chunk once and in order", async () => {
  expect(
    await collect(
      Readable.from(
        many.map((text) => Buffer.from(text)),
        { objectMode: false },
      ),
    ),
  ).toEqual(many);
});

test("readByEvents() yields the received chunks before it throws", async () => {
  const stream = new PassThrough();
  stream.write("first");
  setImmediate(() => stream.destroy(new Error("broken")));
  const chunks = readByEvents(stream)[Symbol.asyncIterator]();
  expect((await chunks.next()).value?.toString()).toBe("first");
  await expect(chunks.next()).rejects.toThrow("broken");
});

test("readByEvents() throws if the stream closes before its end", async () => {
  const stream = new PassThrough();
  stream.write("first");
  setImmediate(() => stream.destroy());
  await expect(collect(stream)).rejects.toThrow("before its end");
});

test("readByEvents() pauses the stream for a slow reader", async () => {
  let made = 0;
  const stream = new Readable({
    highWaterMark: 1,
    read() {
      made += 1;
      this.push(Buffer.from("x"));
    },
  });
  const chunks = readByEvents(stream)[Symbol.asyncIterator]();
  await chunks.next();
  await new Promise((resolve) => setImmediate(resolve));
  expect(made).toBeLessThan(100);
  stream.destroy();
});
