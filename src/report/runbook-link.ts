import { publisher } from "../shared/publisher.ts";

/** The runbook's entry for a failed operation. */
export const runbookUrl = `https://github.com/${publisher}/blob/main/docs/guides/recovery.md#my-operation-failed`;

/** The sentence that leads there, as Markdown. */
export const runbookLink = `For more help, see [My operation failed](${runbookUrl}).`;
