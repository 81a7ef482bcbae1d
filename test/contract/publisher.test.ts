import { expect, test } from "vitest";
import { findPlaceholders, namePublisher } from "../../scripts/name-publisher.ts";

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
