import { posix } from "node:path";

export const yamlEnding = /(\.ya?ml)?\.(ya?ml|j2|jinja2?)$/;

/** Returns a file's name without its folder and its YAML or template ending. */
export const stemOf = (file: string) => posix.basename(file).replace(yamlEnding, "");

/** Returns a file's folder with its final slash, or "" for the root. */
export const folderBefore = (file: string) => file.replace(/[^/]+$/, "");
