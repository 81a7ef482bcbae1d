/** The steps that `setup` leaves to you. */
import { expect, test } from "vitest";
import { cloneExample } from "../../support/clone-for-setup.ts";
import { listsIn } from "../../support/shown-steps.ts";

const entry = (name: string) => `- { name: "${name}", color: "ffffff" }\n`;
const ours = ["talos-chatops", "talos/diff", "talos/sync", "talos/apply/all", "talos/upgrade/all"];

test.each([
  { path: ".github/labels.yaml", text: entry("talos-chatops"), missing: ours.slice(1) },
  { path: ".github/settings.yml", text: `labels:\n${entry("bug")}`, missing: ours },
  { path: ".github/labels.yml", text: ours.map(entry).join(""), missing: undefined },
  { path: ".github/labeler.yaml", text: "area/docs: [docs/**]\n", missing: undefined },
])("setup names the labels that $path lacks", async ({ path, text, missing }) => {
  const { setup } = await cloneExample({ [path]: text });
  const left = listsIn(await setup("--bot 7 --dry-run")).at(-1);

  expect(left?.find((step) => step.includes(path))?.match(/talos[\w/-]+/g)).toEqual(missing);
});

test("setup leaves the backup key and tuppr to you before the merge, and names each of its own steps once", async () => {
  const tuppr = "apiVersion: tuppr.home-operations.com/v1alpha1\nkind: TalosUpgrade\n";
  const { setup } = await cloneExample({ "apps/upgrade.yaml": tuppr });
  const text = await setup("--yes");

  expect(listsIn(text).at(-1)?.join()).toMatch(/-snapshots-.*tuppr.*\/pull\/1 /);
  expect(text.match(/labels: talos-chatops/g)).toHaveLength(1);
});

test("setup promises a comment about the runner only if the merge starts the run that writes it", async () => {
  const { world, repository, setup, merge } = await cloneExample();
  const promise = /whether\s+(it|the\s+runner)\s+is\s+ready/;
  expect(await setup("--yes")).toMatch(promise);
  expect(repository.issues.get(1)?.body).toMatch(promise);

  const path = ".github/workflows/talos-diff.yaml";
  const withOldPin = merge()[path]?.replace(/(talos-chatops@)\w{40}/g, `$1${"1".repeat(40)}`) ?? "";
  world.push(repository, "main", { [path]: withOldPin }, { author: "alice" });
  const text = await setup("--yes", { AKEYLESS_ACCESS_KEY: "key" });

  expect(text).toContain("/pull/2");
  expect(text + repository.issues.get(2)?.body).not.toMatch(promise);
});
