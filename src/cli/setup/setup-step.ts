import type { Finding } from "../doctor/finding.ts";
import type { Creation } from "./creation.ts";

/** Something that is out of date. */
export interface SetupStep {
  /** An instruction, such as "Create the label talos-chatops". */
  readonly title: string;
  /** Before the confirmation, steps with the same lead share one line: `Create labels: talos/diff, talos/sync`. */
  readonly brief?: readonly [lead: string, item: string];
  /** What you should know before you confirm. */
  readonly details?: readonly string[];
  readonly files?: readonly FileChange[];
  /** How to do it by hand. */
  readonly manual: string;
  /** For you to copy. It is never wrapped. */
  readonly command?: string;
  /** What it adds to the repository, for the receipt. */
  readonly creates?: readonly Creation[];
  /** Undefined if only you can do it. */
  readonly apply?: () => Promise<unknown>;
  /** Checks the result, where `doctor` can't. It runs after all steps. */
  readonly verify?: () => Promise<readonly Finding[]>;
}

export interface FileChange {
  readonly path: string;
  /** Undefined for a new file. */
  readonly old: string | undefined;
  /** Undefined for a file that is deleted. */
  readonly text: string | undefined;
}
