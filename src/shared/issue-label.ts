/** Our issues are found by this label, and commands work on every open issue that has it. */
export const issueLabel = "talos-chatops";
