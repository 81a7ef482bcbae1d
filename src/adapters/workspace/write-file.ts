import { randomBytes } from "node:crypto";
import { link, mkdir, rename, unlink, writeFile } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { systemErrorCode } from "../../shared/errors.ts";

/**
 * Writes a file under a temporary name, then moves it into place.
 * Creates missing folders. Returns false if the file exists and `replace` is off.
 */
export async function writeFileAtomically(
  path: string,
  content: string | Uint8Array,
  options: { readonly replace: boolean; readonly mode?: number },
): Promise<boolean> {
  const folder = dirname(path);
  await mkdir(folder, { recursive: true });

  const temporary = join(folder, `.${basename(path)}.${randomBytes(6).toString("hex")}`);
  await writeFile(temporary, content, { flag: "wx", mode: options.mode ?? 0o644, flush: true });

  try {
    // Unlike `rename`, `link` fails if the target exists.
    if (options.replace) await rename(temporary, path);
    else await link(temporary, path);
    return true;
  } catch (error) {
    if (systemErrorCode(error) === "EEXIST") return false;
    throw error;
  } finally {
    await unlink(temporary).catch(() => undefined);
  }
}
