/** The files of one revision. Paths start at the repository root and use `/`. */
export interface RepositoryFiles {
  /** A commit SHA, or `working-tree` for a folder on disk. */
  readonly revision: string;
  /** The file's text, or undefined when there is no such file. */
  read(path: string, options?: { readonly signal?: AbortSignal }): Promise<string | undefined>;
  /** Every file path below `directory` (recursively), sorted; empty when the folder does not exist. */
  list(directory: string, options?: ListOptions): Promise<readonly string[]>;
  /** Maps each path, including links and submodules, to its Git object ID. Not available for a working tree. */
  ids?(options?: { readonly signal?: AbortSignal }): Promise<ReadonlyMap<string, string>>;
  /** In a working tree, the object IDs that Git's index knows, so that those files needn't be read to compare them. */
  readonly unmodifiedIds?: ReadonlyMap<string, string>;
}

/** The two sides of an offline diff. */
export interface Revisions {
  readonly base: RepositoryFiles;
  readonly head: RepositoryFiles;
}

export interface ListOptions {
  readonly signal?: AbortSignal;
  /** Also lists the symbolic links and submodules that can't be read as files, each with a final `/`. */
  readonly links?: boolean;
}

/** Wraps `files` so that every read stores its path and text in `used`. */
export function recordReads(files: RepositoryFiles, used: Map<string, string | undefined>): RepositoryFiles {
  return {
    ...files,
    async read(path, options) {
      const text = await files.read(path, options);
      used.set(path, text);
      return text;
    },
  };
}

/** Where removed files may have gone: the changes in Git's index since the last commit that still had the files. */
export interface Removal {
  /** New paths, by old path. */
  readonly renames: ReadonlyMap<string, string>;
  /** All paths that were added since that commit, including the targets of renames. */
  readonly added: readonly string[];
}
