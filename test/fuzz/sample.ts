import fc from "fast-check";

export const sometimes = <T>(percent: number, arbitrary: fc.Arbitrary<T>) =>
  fc.oneof({ weight: percent, arbitrary }, { weight: 100 - percent, arbitrary: fc.constant(undefined) });

export function sample<T>(arbitrary: fc.Arbitrary<T>, seed: number): T {
  const [sampled] = fc.sample(arbitrary, { seed, numRuns: 1, unbiased: true });
  if (sampled === undefined) throw new Error("fast-check returned no sample");
  return sampled;
}
