import { describe, expect, it, vi } from "vitest";
import { isOriginalComment } from "../../../src/adapters/github/read-request.ts";
import { calm, startTestGitHub } from "../../support/github.ts";

describe("isOriginalComment()", () => {
  it.each([
    { name: "an unedited comment", node: { lastEditedAt: null }, isOriginal: true },
    { name: "a missing node", node: null, isOriginal: false },
    { name: "a node that isn't a comment", node: {}, isOriginal: false },
  ])("is $isOriginal for $name", async ({ node, isOriginal }) => {
    const { connect } = await startTestGitHub();
    vi.spyOn(globalThis, "fetch").mockResolvedValue(Response.json({ data: { node } }));
    expect(await isOriginalComment(connect(), "IC_1", calm)).toBe(isOriginal);
  });
});
