/** A value in a file of any language, with the names that lead to it. */
export interface NamedValue {
  /** `["spec", "talos", "version"]` */
  readonly path: readonly string[];
  /** Undefined unless the value is written out. An expression, a list and a map have no text. */
  readonly text: string | undefined;
  readonly line: number;
}

/** Checks for a path that no key can name. Each value repeats its parents' names, so a long one would take too much time. */
export function isTooLong(path: readonly string[]): boolean {
  return path.length > 32 || path.reduce((length, name) => length + name.length, 0) > 256;
}

/** Formats a value's path as a key for the settings: `spec.talos.version`. */
export function keyOf({ path }: NamedValue): string {
  return path.join(".");
}

/** Finds the values that a key names. A whole path wins over the end of a longer one. */
export function findByKey(values: readonly NamedValue[], key: string): readonly NamedValue[] {
  const exact = values.filter((value) => keyOf(value) === key);
  return exact.length > 0 ? exact : values.filter((value) => keyOf(value).endsWith(`.${key}`));
}
