/** What the cluster remembers about pushes, besides the journal: which are handled, and which workers still wait. */

/** A place in the history of the default branch. */
export interface PushMark {
  readonly id: number;
  /** When that push was made, in Unix milliseconds. */
  readonly at: number;
}

export interface HandledMerges {
  /** The latest push that has an outcome. It approves nothing any more, and neither do the pushes before it. */
  readonly latest: PushMark;
  /** Its sync has failed. */
  readonly hasFailed?: true;
  /** The workers that were off, each with the last push that it has got. Later pushes still approve its sync. */
  readonly absent: Readonly<Record<string, PushMark>>;
}

/** How long a cluster has run its desired state. */
export interface Soak {
  /** A keyed hash of that state. */
  readonly state: string;
  /** Unix milliseconds. */
  readonly since: number;
  /** The cluster's latest push when it was last examined. */
  readonly push?: { readonly id: number; readonly checkedSha: string };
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

/** Checks that a push comes after a mark. GitHub's times are whole seconds, so two pushes can have the same one. */
export function isAfter(push: PushMark, mark: PushMark): boolean {
  return push.id !== mark.id && push.at >= mark.at;
}

/** Checks that a push has yet to reach this node. */
export function isOpenFor(node: string, push: PushMark, { latest, absent }: HandledMerges): boolean {
  return isAfter(push, Object.hasOwn(absent, node) ? (absent[node] ?? latest) : latest);
}

/** Checks that a push has yet to reach any node. */
export function isOpen(push: PushMark, { latest, absent }: HandledMerges): boolean {
  return [latest, ...Object.values(absent)].some((mark) => isAfter(push, mark));
}

interface Outcome {
  /** The workers that it may still reach. One that has got the push already doesn't wait for it again. */
  readonly off: readonly string[];
  readonly hasFailed: boolean;
}

/** Returns the state after a push has got its outcome. */
export function withOutcome(handled: HandledMerges, { id, at }: PushMark, { off, hasFailed }: Outcome): HandledMerges {
  const latest = { id, at };
  const isOvertaken = id !== handled.latest.id && at < handled.latest.at;
  if (isOvertaken) return handled;

  const marks = new Map(Object.entries(handled.absent));
  const waiting = off.filter((name) => isOpenFor(name, latest, handled));
  return {
    latest,
    ...(hasFailed && { hasFailed }),
    absent: Object.fromEntries(waiting.map((name) => [name, marks.get(name) ?? handled.latest])),
  };
}
