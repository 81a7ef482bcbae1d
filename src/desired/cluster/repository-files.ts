/** The files of one revision. Paths start at the repository root and use `/`. */
export interface RepositoryFiles {
  /** A commit SHA, or `working-tree` for a folder on disk. */
  readonly revision: string;
  /** The file's text, or undefined when there is no such file. */
  read(path: string, options?: { readonly signal?: AbortSignal }): Promise<string | undefined>;
  /** Every file path below `directory` (recursively), sorted; empty when the folder does not exist. */
  list(directory: string, options?: ListOptions): Promise<readonly string[]>;
  /** Maps each path, also of links and submodules, to Git's id of its content. Only a commit has them. */
  ids?(options?: { readonly signal?: AbortSignal }): Promise<ReadonlyMap<string, string>>;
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

/** What Git's index has gained since the last commit that had some files. */
export interface Removal {
  /** New paths, by old path. */
  readonly renames: ReadonlyMap<string, string>;
  /** All paths that the commit lacked, renamed ones too. */
  readonly added: readonly string[];
}
