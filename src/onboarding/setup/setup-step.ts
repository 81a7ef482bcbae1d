/** Something that is out of date. */
export interface SetupStep {
  /** An instruction, such as "Create the label talos-drift". */
  readonly title: string;
  /** What you should know before you confirm. */
  readonly details?: readonly string[];
  /** The files that it writes, shown in full before you confirm. */
  readonly files?: readonly { readonly path: string; readonly text: string | undefined }[];
  /** How to do it by hand. */
  readonly manual: string;
  /** Undefined if only you can do it. */
  readonly apply?: () => Promise<unknown>;
}
