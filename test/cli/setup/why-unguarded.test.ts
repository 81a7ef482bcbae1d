import { expect, test } from "vitest";
import { type SecretPlace, whyUnguarded } from "../../../src/cli/setup/why-unguarded.ts";

const environment = (branches: "all" | "protected" | string[]): SecretPlace => ({
  kind: "environment",
  name: "a",
  branches,
});

test.each<{ place: SecretPlace; guardedIf: readonly string[] }>([
  { place: environment(["main"]), guardedIf: ["reviewed", "solo"] },
  { place: environment(["main", "fix/*"]), guardedIf: [] },
  { place: environment(["tag main"]), guardedIf: [] },
  { place: environment("protected"), guardedIf: [] },
  { place: environment("all"), guardedIf: [] },
  { place: { kind: "repository" }, guardedIf: ["solo"] },
])("$place is guarded if the default branch is one of $guardedIf", ({ place, guardedIf }) => {
  const isGuarded = (state: string) =>
    !whyUnguarded(place, { name: "main", isReviewed: state === "reviewed", trustsWriters: state === "solo" });

  expect(["open", "reviewed", "solo"].filter(isGuarded)).toEqual(guardedIf);
});
