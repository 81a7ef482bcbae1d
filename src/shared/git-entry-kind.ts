export type GitEntryKind = "file" | "directory" | "symlink" | "submodule";

/** Converts one of Git's octal file modes, such as `100644`, to the kind of entry. */
export function gitEntryKind(mode: string): GitEntryKind {
  if (mode === "040000") return "directory";
  if (mode === "120000") return "symlink";
  return mode === "160000" ? "submodule" : "file";
}
