import { delimiter, isAbsolute, resolve, sep } from "node:path";

/** The fallback if no folder is left, because an empty PATH would search the current folder. */
const defaultPath = "/usr/local/bin:/usr/bin:/bin";

/**
 * Removes relative folders and folders inside the repository `root` from a PATH.
 * A branch could plant programs there.
 */
export function pathOutside(root: string | undefined, path: string | undefined): string {
  const isOutside = (folder: string) => root === undefined || !isInside(root, folder);
  const folders = (path ?? "").split(delimiter).filter((folder) => isAbsolute(folder) && isOutside(folder));
  return folders.length === 0 ? defaultPath : folders.join(delimiter);
}

/** Tells whether the path is the folder `root`, or below it. */
export function isInside(root: string, path: string): boolean {
  const folder = resolve(root);
  const file = resolve(path);
  return file === folder || file.startsWith(folder.endsWith(sep) ? folder : folder + sep);
}
