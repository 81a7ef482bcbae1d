import * as fc from "fast-check";
import { xorshift128plus } from "pure-rand/generator/xorshift128plus";

export const sometimes = <T>(percent: number, arbitrary: fc.Arbitrary<T>) =>
  fc.oneof({ weight: percent, arbitrary }, { weight: 100 - percent, arbitrary: fc.constant(undefined) });

/** Returns a function that draws the next value, without bias to edge cases. Seeds of past failures depend on it. */
export function sampler<T>(arbitrary: fc.Arbitrary<T>, seed: number): () => T {
  const generator = xorshift128plus(seed);
  return () => {
    generator.jump();
    return arbitrary.generate(new fc.Random(generator), undefined).value;
  };
}

export const sample = <T>(arbitrary: fc.Arbitrary<T>, seed: number): T => sampler(arbitrary, seed)();
