import type { Finding } from "../doctor/finding.ts";
import type { Creation } from "./creation.ts";

/** One step of `setup`, `renew` or `uninstall`. A step is automatic if it has `apply`, and otherwise manual. */
export interface SetupStep {
  /** An instruction, such as "Create the label talos-chatops". */
  readonly title: string;
  /** A short title. Steps with the same lead are listed on one line: `Create labels: talos/diff, talos/sync`. */
  readonly brief?: readonly [lead: string, item: string];
  /** Notes to show before the user confirms. */
  readonly details?: readonly string[];
  readonly files?: readonly FileChange[];
  /** Instructions for performing the step manually. */
  readonly manual: string;
  /** A command for the user to copy, which is printed without line wrapping. */
  readonly command?: string;
  /** The resources that the step creates, which are recorded for `uninstall`. See receipt.ts. */
  readonly creates?: readonly Creation[];
  /** Performs the step. Undefined for a manual step. */
  readonly apply?: () => Promise<unknown>;
  /** Checks a result that `doctor` can't check. Runs after all steps. */
  readonly verify?: () => Promise<readonly Finding[]>;
}

export interface FileChange {
  readonly path: string;
  /** The text before the change. Undefined for a new file. */
  readonly old: string | undefined;
  /** The text after the change. Undefined for a deleted file. */
  readonly text: string | undefined;
}
