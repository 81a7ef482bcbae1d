/** One of `count` equal parts of a list of cases. `number` starts at 1. */
export interface Shard {
  readonly number: number;
  readonly count: number;
}

/** Parses a shard such as `3/7`. Returns undefined if the text is invalid. */
export function parseShard(text: string): Shard | undefined {
  const [, number = 0, count = 0] = /^(\d+)\/(\d+)$/.exec(text)?.map(Number) ?? [];
  return number >= 1 && number <= count ? { number, count } : undefined;
}

/** Selects a shard's cases round-robin, so that every shard has both early and late interruptions. */
export function selectShard<Case>(cases: readonly Case[], { number, count }: Shard): readonly Case[] {
  return cases.filter((_, index) => index % count === number - 1);
}
