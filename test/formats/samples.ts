import { readFileSync } from "node:fs";

/** Reads a file in this folder. */
export const readSample = (name: string): string => readFileSync(new URL(name, import.meta.url), "utf8");

/** What version 1 wrote, with real signatures. */
export const stored = JSON.parse(readSample("v1/stored.json"));
/** What the readers must return for `stored`. */
export const records = JSON.parse(readSample("v1/records.json"));
