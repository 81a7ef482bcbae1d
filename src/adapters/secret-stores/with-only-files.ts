import { cp, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, parse } from "node:path";

/** Calls `work` with a temporary folder that only contains copies of `files`, which are relative to `root`. */
export async function withOnlyFiles<Result>(
  root: string,
  files: readonly string[],
  work: (directory: string) => Promise<Result>,
): Promise<Result> {
  // Without files, use the file system's root. Programs such as `just` search parent folders, and other users can write
  // to the system's temporary folder.
  if (files.length === 0) return work(parse(root).root);

  const directory = await mkdtemp(join(tmpdir(), "talos-chatops-program-"));
  try {
    for (const file of files) await cp(join(root, file), join(directory, file), { dereference: true });
    return await work(directory);
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
}
