import { expect, it } from "vitest";
import { toOperations } from "../../../src/desired/cluster/operation-settings.ts";
import { evaluateLeaderTest, newLeaderTest, noteLease } from "../../../src/operations/rules/leader-election.ts";

/** Each term is a holder, and for how many looks it stays. With `!`, it isn't renewed. The changed node is m1. */
function verdictAfter(terms: string): string {
  let leaderTest = newLeaderTest("kube-scheduler");
  let looks = 0;
  for (const [index, term] of terms.split(", ").entries()) {
    const [holder = "", count] = term.split(" ");
    for (let look = 0; look < Number(count); look++) {
      const lease = {
        holder: `${holder.replace("!", "")}_${index}`,
        renewedAt: holder.endsWith("!") ? "" : `${look}`,
        seconds: 15,
      };
      leaderTest = noteLease(leaderTest, lease, "m1.example.com", 3000 * looks++);
    }
  }

  const { regression, needsElection } = evaluateLeaderTest(leaderTest, {
    settings: toOperations(undefined),
    candidates: 3,
  });
  if (regression === undefined) return "passed";
  return regression.seconds === 0 ? "harm" : needsElection ? "election" : "wait";
}

it.each([
  ["m2 1", "wait"],
  ["m2 2", "election"],
  ["m10 2", "election"],
  ["m2 2, us! 6", "wait"],
  ["m2 2, us! 6, m1 5", "wait"],
  ["m2 2, us! 6, m1 6", "passed"],
  ["m2 2, us! 6, m1 9, m3 2", "election"],
  ["m1! 5, m2 2, us! 6, m1! 6, m3 2", "election"],
  ["m2 2, us! 6, m1! 6, m3 2, us! 6, m1! 6, m2 1", "harm"],
  ["m2 2, us! 16", "harm"],
])("after the terms %s, the result is: %s", (terms, result) => {
  expect(verdictAfter(terms)).toBe(result);
});
