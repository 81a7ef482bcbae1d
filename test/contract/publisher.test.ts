import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import packageJson from "../../package.json" with { type: "json" };
import { listOwnFiles } from "../../scripts/list-own-files.ts";
import { findPlaceholders, namePublisher } from "../../scripts/name-publisher.ts";
import { nameVersion } from "../../scripts/name-version.ts";

test.each([
  ["https://github.com/OWNER/talos-chatops.git", "https://github.com/Acme/talos-chatops.git"],
  ["- uses: former/talos-chatops@v1", "- uses: Acme/talos-chatops@v1"],
  ["ghcr.io/OWNER/talos-chatops-bot:1", "ghcr.io/acme/talos-chatops-bot:1"],
  ["oci://ghcr.io/OWNER/charts/talos-chatops-bot", "oci://ghcr.io/acme/charts/talos-chatops-bot"],
  ["github.com/siderolabs/talos .github/talos-chatops.yaml", "github.com/siderolabs/talos .github/talos-chatops.yaml"],
])("namePublisher() handles %s", (text, named) => {
  expect(namePublisher(text, "Acme/talos-chatops")).toBe(named);
  expect(findPlaceholders("a.md", text)).toEqual([]);
});

test.each(["see OWNER/other", "<you>/talos-chatops", "your-org/talos-chatops", `uses: a/b@${"0".repeat(40)}`])(
  "findPlaceholders() finds %s",
  (text) => expect(findPlaceholders("a.md", `\n${text}`)).toEqual([expect.stringMatching(/^a\.md:2: /)]),
);

const url = "https://github.com/Acme/talos-chatops.git";

test.each([
  [
    "package-lock.json",
    '"name": "talos-chatops",\n "version": "0.1.0"',
    '"name": "talos-chatops",\n "version": "1.2.3"',
  ],
  ["package-lock.json", '"name": "other",\n "version": "0.1.0"', '"name": "other",\n "version": "0.1.0"'],
  ["CHANGELOG.md", "## 0.2.0 (unreleased)\n## 0.1.0", "## 1.2.3\n## 0.1.0"],
  ["a.md", `git clone ${url}`, `git clone --branch v1.2.3 ${url}`],
  ["a.md", `git clone --branch v0.1.0 ${url}`, `git clone --branch v1.2.3 ${url}`],
  ["a.md", "> **Not released yet**, so use\n> [a clone](b.md). Read this.", "> Read this."],
  ["a.md", "**Not released yet.** Read this.", "Read this."],
])("nameVersion() handles %s with %j", (path, text, named) => {
  expect(nameVersion(path, text, "1.2.3")).toBe(named);
});

test.each([
  {
    name: "old version",
    files: /^deploy\/(charts|kubernetes)\//,
    stale: new RegExp(`[: ]${packageJson.version}$`, "m"),
  },
  {
    name: "note that there is no release",
    files: /\.md$/,
    stale: /not released yet|(is|has) no release\b|until there is a release/i,
  },
])("nameVersion() leaves no $name", ({ files, stale }) => {
  const paths = listOwnFiles().filter((path) => files.test(path));
  expect(paths.filter((path) => stale.test(nameVersion(path, readFileSync(path, "utf8"), "99.0.0")))).toEqual([]);
});
