import { expect, test } from "vitest";
import { parse } from "yaml";
import { retentionDaysWithinQuota } from "../../../src/cli/setup/artifact-quota.ts";
import { cloneExample } from "../../support/clone-for-setup.ts";

test("retentionDaysWithinQuota() shares the quota between the clusters", () => {
  expect([1, 2, 3].map(retentionDaysWithinQuota)).toEqual([3, undefined, undefined]);
});

test.each([
  { isPrivate: true, last: 3 },
  { isPrivate: false, last: 7 },
])("setup keeps $last artifacts, and names the quota: $isPrivate", async ({ isPrivate, last }) => {
  const { setup, merge } = await cloneExample({}, { isPrivate });
  const text = await setup("--reviewers none --yes");

  expect(/500\sMB/.test(text)).toBe(isPrivate);
  const { snapshots } = parse(merge()[".github/talos-chatops.yaml"] ?? "").clusters.main;
  expect(snapshots).toMatchObject({ artifact: true, keep: { last } });
});
