/** Hints for errors that `init` can fix, where the settings no longer match the repository's files. */

export const movedFileHint = "If the Talos files have moved, run `talos-chatops init` to update the settings.";

export const newVariableHint = "If the variable is new or renamed, run `talos-chatops init` to update the settings.";
