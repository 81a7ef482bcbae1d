/** The hints of errors that `init` can repair, because the settings no longer fit the files. */

export const movedFileHint = "If the Talos files have moved, run `talos-chatops init` to update the settings.";

export const newVariableHint = "If the variable is new or renamed, run `talos-chatops init` to update the settings.";
