/** What the cluster remembers about merges, besides the journal: which are handled, and which workers still wait. */

/** A place in the history of the default branch. */
export interface MergeMark {
  readonly number: number;
  /** When that pull request was merged, in Unix milliseconds. */
  readonly at: number;
}

export interface HandledMerges {
  /** The latest merge that has an outcome. It approves nothing any more, and neither do the merges before it. */
  readonly latest: MergeMark;
  /** The workers that were off, each with the last merge that it has got. Later merges still approve its sync. */
  readonly absent: Readonly<Record<string, MergeMark>>;
}

/** How long a cluster has run its desired state. */
export interface Soak {
  /** A keyed hash of that state. */
  readonly state: string;
  /** Unix milliseconds. */
  readonly since: number;
  /** The cluster's latest merge when it was last examined. */
  readonly merge?: { readonly number: number; readonly headSha: string };
}

export interface MergeState {
  readonly handled: HandledMerges;
  readonly soak?: Soak;
}

/** Each field is replaced on its own. `null` removes the soak. */
export interface MergeStateChange {
  readonly handled?: HandledMerges;
  readonly soak?: Soak | null;
}

/** Checks that a merge comes after a mark. GitHub's times are whole seconds, so two merges can have the same one. */
export function isAfter(merge: MergeMark, mark: MergeMark): boolean {
  return merge.number !== mark.number && merge.at >= mark.at;
}

/** Checks that a merge has yet to reach this node. */
export function isOpenFor(node: string, merge: MergeMark, { latest, absent }: HandledMerges): boolean {
  return isAfter(merge, Object.hasOwn(absent, node) ? (absent[node] ?? latest) : latest);
}

/** Checks that a merge has yet to reach any node. */
export function isOpen(merge: MergeMark, { latest, absent }: HandledMerges): boolean {
  return [latest, ...Object.values(absent)].some((mark) => isAfter(merge, mark));
}

/**
 * Returns the state after a merge has got its outcome.
 *
 * @param off the workers that it may still reach. One that has got the merge already doesn't wait for it again.
 */
export function withOutcome(handled: HandledMerges, { number, at }: MergeMark, off: readonly string[]): HandledMerges {
  const latest = { number, at };
  const isOvertaken = number !== handled.latest.number && at < handled.latest.at;
  if (isOvertaken) return handled;

  const marks = new Map(Object.entries(handled.absent));
  const waiting = off.filter((name) => isOpenFor(name, latest, handled));
  return { latest, absent: Object.fromEntries(waiting.map((name) => [name, marks.get(name) ?? handled.latest])) };
}
