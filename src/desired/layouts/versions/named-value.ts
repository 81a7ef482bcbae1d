/** A value in a file of any language, with the names that lead to it. */
export interface NamedValue {
  /** The keys that lead to the value, such as `["spec", "talos", "version"]`. */
  readonly path: readonly string[];
  /** The literal value. Undefined for an expression, a list or a map. */
  readonly text: string | undefined;
  readonly line: number;
}

/** Checks whether a path is too long to list. Each value repeats its parents' names, so long paths would be slow. */
export function isTooLong(path: readonly string[]): boolean {
  return path.length > 32 || path.reduce((length, name) => length + name.length, 0) > 256;
}

/** Formats a value's path as a key for the settings: `spec.talos.version`. */
export function keyOf({ path }: NamedValue): string {
  return path.join(".");
}

/** Finds the values whose path equals `key`. If there are none, finds the values whose path ends with `key`. */
export function findByKey(values: readonly NamedValue[], key: string): readonly NamedValue[] {
  const exact = values.filter((value) => keyOf(value) === key);
  return exact.length > 0 ? exact : values.filter((value) => keyOf(value).endsWith(`.${key}`));
}
