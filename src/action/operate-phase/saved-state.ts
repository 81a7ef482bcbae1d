/** What a running operation saves for the post step, which also runs if the main step is killed. */
import { globSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { getState, saveState } from "@actions/core";
import type { OperationProgress } from "../../operations/state/operation.ts";
import type { Safe } from "../../redaction/redact-data.ts";
import { temporaryFolder } from "../job/connector.ts";
import type { NoteSubject } from "../job/outputs.ts";

export type SafeProgress = Safe<OperationProgress>;

/** What the job has to release or conclude. */
export interface Held {
  readonly cluster: string;
  /** The job's identity as the lock holder. */
  readonly identity: string;
  readonly pullRequest?: number;
  /** The key of the comment with the plan, which the progress takes over. */
  readonly planKey?: string;
  readonly operation?: string;
  readonly deployment?: number;
}

/** Tells the post step what to clean up. Pass undefined if nothing is left. */
export function saveHeld(held: Held | undefined): void {
  saveState("held", held);
}

/** Reads what the main step saved. Only this action's main step can write the state, so it isn't validated. */
export function readSavedState(): { readonly held?: Held; readonly note?: NoteSubject } {
  const read = (name: string) => (getState(name) === "" ? undefined : JSON.parse(getState(name)));
  return { held: read("held"), note: read("note") };
}

/** Writes an operation's progress to a private file, for the post step. */
export function saveProgress(progress: SafeProgress): void {
  const file = progressFile(progress.id);
  mkdirSync(temporaryFolder(), { recursive: true, mode: 0o700 });
  // A kill must not leave half a file.
  writeFileSync(`${file}.new`, JSON.stringify(progress), { mode: 0o600 });
  renameSync(`${file}.new`, file);
}

/** Reads an operation's saved progress. Returns undefined if it is missing or unreadable. */
export function readProgress(operation: string): SafeProgress | undefined {
  try {
    // `saveProgress` wrote it, in a folder that only this job's user can access.
    return JSON.parse(readFileSync(progressFile(operation), "utf8")) as SafeProgress;
  } catch {
    return undefined;
  }
}

/** Deletes an operation's saved progress, if there is any. */
export function removeProgress(operation: string): void {
  rmSync(progressFile(operation), { force: true });
}

/** Removes incomplete snapshots and progress files. */
export function removePartialFiles(): void {
  const cwd = temporaryFolder();
  for (const name of globSync("{,.}*.{part,new}", { cwd })) rmSync(join(cwd, name));
}

function progressFile(operation: string): string {
  return join(temporaryFolder(), `progress-${operation.replace(/[^\w.-]/g, "_")}.json`);
}
