/** Anyone can post texts of 262,144 bytes, which take up to six times as much in JSON. */
import { describe, expect, it } from "vitest";
import { listRecentComments } from "../../../src/adapters/github/comments.ts";
import { openApi } from "../../../src/adapters/github/connect-github.ts";
import { followComments } from "../../../src/adapters/github/follow-comments.ts";
import { pollComments } from "../../../src/adapters/github/issue-feeds.ts";
import { readBody } from "../../../src/adapters/github/read-body.ts";
import { readOverview } from "../../../src/adapters/github/read-overview.ts";
import { publishStickyComment } from "../../../src/adapters/github/sticky-comment.ts";
import { calm, startTestGitHub } from "../../support/github.ts";

const huge = `/talos abort\n${"\u001b".repeat(262_000)}`;
const maxBytes = 200_000;
const jsonBytes = (text: unknown) => Buffer.byteLength(JSON.stringify(text));

async function startFlood() {
  const { world, repository, server, connect } = await startTestGitHub();
  world.push(repository, "change", { "README.md": "Hello" });
  const issue = world.openPullRequest({ base: repository, branch: "change", author: "mallory" });
  issue.body = huge;
  world.comment(issue, { author: "mallory", body: huge });
  return { issue, server, number: issue.number, github: connect() };
}

describe("a huge text", () => {
  it("reaches every reader of lists shortened, with its start intact", async () => {
    const { github, number } = await startFlood();
    const { rest, repo } = await openApi(github, calm);
    const followed: { body: string }[] = [];
    await followComments(github, 0, (comment) => followed.push(comment))(calm);

    const items = [
      ...followed,
      ...(await listRecentComments(github, { number, since: "2000-01-01T00:00:00Z", keep: (one) => one }, calm)),
      ...(await pollComments(github, { lastId: 0, since: 0, select: (one) => [one] }, calm)).items,
      ...(await rest.issues.listForRepo(repo)).data,
      ...(await rest.pulls.list(repo)).data,
    ];

    const facts = items.map(({ body }) => [body?.startsWith("/talos abort\n"), jsonBytes(body) < maxBytes]);
    expect(facts).toEqual(Array(5).fill([true, true]));
  });

  it("isn't part of the overview", async () => {
    const { github, number } = await startFlood();
    const overview = await readOverview(github, { number, settingsPath: "none.yaml", files: [] }, calm);

    expect(overview).toMatchObject({ mayHaveOwnComment: false });
    expect(jsonBytes(overview)).toBeLessThan(1000);
  });

  it.each(["a", '"', "€"])("doesn't shorten our longest comment of %s", async (character) => {
    const { github, number } = await startFlood();
    const comment = { number, key: "plan", parts: [character.repeat(65_400)] };
    await publishStickyComment(github, comment, calm);

    expect(await publishStickyComment(github, comment, calm)).toMatchObject({ created: 0, updated: 0 });
  });

  it("doesn't block our comment if GitHub can't send a full page", async () => {
    const { github, issue, number, server } = await startFlood();
    server.faults.add({ path: /per_page=100/, times: Infinity, fault: { kind: "status", status: 502 } });

    await publishStickyComment(github, { number, key: "plan", parts: ["The plan"] }, calm);

    expect(issue.comments.at(-1)?.body).toContain("The plan");
  });
});

describe("readBody()", () => {
  const inChunks = (text: string, size: number) => {
    const bytes = Buffer.from(text);
    const starts = Array.from({ length: Math.ceil(bytes.length / size) }, (_, index) => index * size);
    return new Response(ReadableStream.from(starts.map((start) => bytes.subarray(start, start + size))));
  };

  it.each(["a", "\u001b", '"', "\\", '\\"u', "€", "😀"])("cuts a run of %j between two characters", async (filler) => {
    for (const [padding, size] of [997, 998, 999, 1000, 1001, 65_536].entries()) {
      const body = "x".repeat(padding) + filler.repeat(210_000);
      const json = JSON.stringify([{ body, id: 1 }, { body: "Next" }]);

      const [first, second] = JSON.parse(String(await readBody(inChunks(json, size))));

      expect([body.startsWith(first.body), jsonBytes(first.body) < maxBytes]).toEqual([true, true]);
      expect([first.id, second]).toEqual([1, { body: "Next" }]);
    }
  });

  it("keeps a single object, such as a file, as it is", async () => {
    const json = JSON.stringify({ content: "a".repeat(1_000_000) });
    expect((await readBody(inChunks(json, 65_536))).length).toBe(json.length);
  });
});
