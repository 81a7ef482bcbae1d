/** Returns the seeds from 1 to `last`. `npm run fuzz` tries further ones. */
export function seedsUpTo(last: number): readonly number[] {
  return Array.from({ length: last }, (_, index) => index + 1);
}
