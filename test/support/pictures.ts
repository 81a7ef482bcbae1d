/** Takes the pictures in docs/images during the browser tests, if `npm run generate:pictures` runs them. */
import { writeFile } from "node:fs/promises";
import { crc32, deflateSync } from "node:zlib";
import gifenc from "gifenc";
import type { Locator, Page } from "playwright-core";
import { PNG } from "pngjs";

interface Frame {
  readonly png: Buffer;
  readonly delayMs: number;
}

export const takesPictures = process.env["TAKE_PICTURES"] === "1";

export function openCamera(page: Page) {
  const frames: Frame[] = [];
  const frame = async (delayMs: number) => {
    if (!takesPictures) return;
    const png = await page.screenshot({ scale: "css" });
    if (delayMs >= 1000 || !frames.at(-1)?.png.equals(png)) frames.push({ png, delayMs });
  };
  return {
    frame,
    /** Adds a frame for each change of the page. */
    async filmUntil(target: Locator) {
      while (takesPictures && !(await target.isVisible())) await frame(500);
      await target.waitFor();
    },
    /** Hides the demo's own buttons, which a comment on GitHub doesn't have. */
    async savePicture(name: string, target: Locator) {
      if (!takesPictures) return;
      const style = ".review, .changes, .floating, #cluster { display: none !important }";
      await writeFile(`docs/images/${name}`, withPalette(await target.screenshot({ style })));
    },
    async saveFilm(name: string) {
      if (takesPictures) await writeFile(`docs/images/${name}`, encodeGif(frames));
    },
  };
}

/** Encodes a PNG again with 256 colors, which makes it a third as large. pngjs can't write a palette. */
function withPalette(png: Buffer): Buffer {
  const { data, width, height } = PNG.sync.read(png);
  const colors = gifenc.quantize(data, 256);
  const indexes = gifenc.applyPalette(data, colors);
  const noFilter = Buffer.of(0);
  const rows = Array.from({ length: height }, (_, y) => [noFilter, indexes.subarray(y * width, (y + 1) * width)]);
  const eightBitPalette = Buffer.of(8, 3, 0, 0, 0);
  return Buffer.concat([
    png.subarray(0, 8),
    chunk("IHDR", Buffer.concat([uint32(width), uint32(height), eightBitPalette])),
    chunk("PLTE", Buffer.from(colors.flat())),
    chunk("IDAT", deflateSync(Buffer.concat(rows.flat()), { level: 9 })),
    chunk("IEND", Buffer.alloc(0)),
  ]);
}

function chunk(type: string, data: Buffer): Buffer {
  const body = Buffer.concat([Buffer.from(type), data]);
  return Buffer.concat([uint32(data.length), body, uint32(crc32(body))]);
}

function uint32(value: number): Buffer {
  return Buffer.from(value.toString(16).padStart(8, "0"), "hex");
}

/** Unchanged pixels are transparent, which keeps the file small. */
function encodeGif(frames: readonly Frame[]): Uint8Array {
  const gif = gifenc.GIFEncoder();
  let before: Buffer | undefined;
  for (const { png, delayMs } of frames) {
    const { data, width, height } = PNG.sync.read(png);
    const colors = gifenc.quantize(data, 255);
    const indexes = gifenc
      .applyPalette(data, colors)
      .map((color, at) => (before?.readUInt32LE(at * 4) === data.readUInt32LE(at * 4) ? colors.length : color));
    const overlay = { transparent: true, transparentIndex: colors.length, dispose: 1 };
    gif.writeFrame(indexes, width, height, { palette: [...colors, [0, 0, 0]], delay: delayMs, ...overlay });
    before = data;
  }
  gif.finish();
  return gif.bytes();
}
