/** Takes the README's pictures during the browser tests, if `npm run generate:pictures` runs them. */
import { writeFile } from "node:fs/promises";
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
    async savePicture(name: string, target: Locator) {
      const clip = takesPictures && (await target.boundingBox());
      if (clip) await page.screenshot({ path: `docs/images/${name}`, fullPage: true, clip });
    },
    async saveFilm(name: string) {
      if (takesPictures) await writeFile(`docs/images/${name}`, encodeGif(frames));
    },
  };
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
