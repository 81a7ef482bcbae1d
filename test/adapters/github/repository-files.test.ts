import { describe, expect, it } from "vitest";
import type { GitHubServer } from "../../../simulators/github/start-github.ts";
import { openRepositoryFiles } from "../../../src/adapters/github/repository-files.ts";
import { findChangedFiles } from "../../../src/desired/cluster/find-changed-files.ts";
import { calm, startTestGitHub, type TestGitHub } from "../../support/github.ts";

const files = {
  "README.md": "# Home\n",
  "talos/base.yaml.j2": "machine: {}\n",
  "talos/nodes/b.yaml.j2": "ü: b\n",
  "talos/nodes/a.yaml.j2": "a: 1\n",
  "talos/nodes/deep/c.yaml.j2": "c: 1\n",
  "talos-other/x.yaml": "x\n",
  "link.yaml": { mode: "120000", content: Buffer.from("talos/base.yaml.j2") },
  vendored: { mode: "160000", content: Buffer.from("1".repeat(40)) },
  "binary.yaml": { mode: "100644", content: Buffer.from([0xff, 0xfe, 0x00]) },
  "large.yaml": "x".repeat(2000),
} as const;

async function open(limits?: { maxBytes: number; maxFiles: number }) {
  const test = await startTestGitHub({ files });
  const sha = test.repository.branches.get("main") ?? "";
  return { ...test, sha, opened: openRepositoryFiles(test.connect(), sha, limits) };
}

const kindsOfCalls = ({ requests }: GitHubServer) => requests.map(({ path }) => /graphql|trees|blobs/.exec(path)?.[0]);

const numbered = (count: number, pathOf: (index: number) => string) =>
  Object.fromEntries(Array.from({ length: count }, (_, index) => [pathOf(index), `file: ${pathOf(index)}\n`]));

const nodeFiles = numbered(100, (index) => `metal/hosts/n${index}/config.yaml`);
const largeRepository = { ...numbered(5000, (index) => `apps/g${index % 50}/a${index}.yaml`), ...nodeFiles };

/** Reads the files one after the other, as a template reads its includes. */
async function readInTurn({ connect, repository }: TestGitHub, paths: readonly string[]) {
  const opened = openRepositoryFiles(connect(), repository.branches.get("main") ?? "");
  const texts: Record<string, string | undefined> = {};
  for (const path of paths) texts[path] = await opened.read(path);
  return texts;
}

describe("openRepositoryFiles() in bulk", () => {
  it.each([undefined, "/api/v3"] as const)("reads 100 of 5,100 files in one call, below %s", async (prefix) => {
    const test = await startTestGitHub({ files: largeRepository, prefix });

    expect(await readInTurn(test, Object.keys(nodeFiles))).toEqual(nodeFiles);
    expect(kindsOfCalls(test.server)).toEqual(["trees", "graphql"]);
  });

  it("reads all of 5,100 files, 500 in each call", async () => {
    const test = await startTestGitHub({ files: largeRepository });

    expect(await readInTurn(test, Object.keys(largeRepository))).toEqual(largeRepository);
    expect(test.server.requests).toHaveLength(1 + 11);
  });

  it("lists only the folder that it needs of a truncated tree, at once", async () => {
    const test = await startTestGitHub({ files: largeRepository });
    test.world.state.treeLimit = 1000;

    expect(await readInTurn(test, Object.keys(nodeFiles))).toEqual(nodeFiles);
    expect(kindsOfCalls(test.server)).toEqual(["trees", "trees", "trees", "graphql"]);
  });

  it.each([
    { name: "cuts", text: "x".repeat(600_000), encoding: "utf8" },
    { name: "takes to be binary", text: "a: 1\n", encoding: "utf16le" },
  ] as const)("reads a file alone that GraphQL $name", async ({ text, encoding }) => {
    const content = Buffer.from(`\uFEFF${text}`, encoding);
    const test = await startTestGitHub({ files: { "a.yaml": { mode: "100644", content } } });

    expect(await readInTurn(test, ["a.yaml"])).toEqual({ "a.yaml": text });
    expect(kindsOfCalls(test.server)).toEqual(["trees", "graphql", "blobs"]);
  });

  it("refuses a file whose encoding GraphQL converts", async () => {
    const test = await startTestGitHub({
      files: { "a.yaml": { mode: "100644", content: Buffer.from("ü", "latin1") } },
    });
    await expect(readInTurn(test, ["a.yaml"])).rejects.toMatchObject({ code: "config_invalid" });
  });

  it("drops a byte order mark", async () => {
    const test = await startTestGitHub({ files: { "a.yaml": "\uFEFFa: 1\n" } });
    expect(await readInTurn(test, ["a.yaml"])).toEqual({ "a.yaml": "a: 1\n" });
  });

  it.each([
    { name: "asks again if a query fails", times: 1, calls: ["trees", "graphql", "graphql"] },
    { name: "reads each file alone if two fail", times: 9, calls: ["trees", "graphql", "graphql", "blobs", "blobs"] },
  ])("$name", async ({ times, calls }) => {
    const few = { "a.yaml": "a\n", "b.yaml": "b\n" };
    const test = await startTestGitHub({ files: few });
    test.server.faults.add({ path: /graphql/, fault: { kind: "status", status: 502 }, times });

    expect(await readInTurn(test, Object.keys(few))).toEqual(few);
    expect(kindsOfCalls(test.server)).toEqual(calls);
  });
});

describe("openRepositoryFiles()", () => {
  it("reads text, UTF-8 included, and fetches equal content once", async () => {
    const { opened, server, sha } = await open();
    expect(opened.revision).toBe(sha);
    expect(await opened.read("talos/nodes/b.yaml.j2")).toBe("ü: b\n");
    expect(await opened.read("talos/nodes/b.yaml.j2", calm)).toBe("ü: b\n");
    expect(kindsOfCalls(server)).toEqual(["trees", "graphql"]);
  });

  it("lists the files below a folder, sorted, at any depth, without links and submodules", async () => {
    const { opened } = await open();
    expect(await opened.list("talos")).toEqual([
      "talos/base.yaml.j2",
      "talos/nodes/a.yaml.j2",
      "talos/nodes/b.yaml.j2",
      "talos/nodes/deep/c.yaml.j2",
    ]);
    expect(await opened.list("nowhere")).toEqual([]);
    expect(await opened.list("")).not.toContain("link.yaml");
  });

  it.each([
    { name: "a missing file", path: "talos/none.yaml" },
    { name: "a folder", path: "talos/nodes" },
    { name: "a path outside the repository", path: "../../etc/passwd" },
    { name: "an unclean path", path: "talos/../README.md" },
    { name: "an absolute path", path: "/README.md" },
  ])("gives nothing for $name", async ({ path }) => {
    const { opened } = await open();
    expect(await opened.read(path)).toBeUndefined();
  });

  it.each([
    { name: "a symbolic link", path: "link.yaml", code: "file_missing" },
    { name: "a submodule", path: "vendored", code: "file_missing" },
    { name: "a file that isn't UTF-8", path: "binary.yaml", code: "config_invalid" },
    { name: "a file over the limit", path: "large.yaml", code: "file_too_large" },
  ])("refuses $name", async ({ path, code }) => {
    const { opened } = await open({ maxBytes: 1000, maxFiles: 10 });
    await expect(opened.read(path)).rejects.toMatchObject({ code });
  });

  it("lists links and submodules on request", async () => {
    const { opened } = await open({ maxBytes: 1000, maxFiles: 10 });
    expect((await opened.list("", { links: true })).filter((path) => path.endsWith("/"))).toEqual([
      "link.yaml/",
      "vendored/",
    ]);
  });

  it("tells which files differ between two commits, without reading one", async () => {
    const { opened, world, repository, connect, server } = await open();
    world.push(repository, "main", { "README.md": null, "binary.yaml": "", "talos/new.yaml": "" });
    const head = openRepositoryFiles(connect(), repository.branches.get("main") ?? "");

    const changed = await findChangedFiles(opened, head, { includes: () => true });
    expect(changed).toEqual(["README.md", "binary.yaml", "talos/new.yaml"]);
    expect(server.requests).toHaveLength(2);
  });

  it("refuses to read more files than its limit", async () => {
    const { opened } = await open({ maxBytes: 1000, maxFiles: 1 });
    await opened.read("README.md");
    await expect(opened.read("talos/base.yaml.j2")).rejects.toMatchObject({ code: "config_invalid" });
  });

  it("lists folder by folder if GitHub truncates the tree", async () => {
    const { opened, world, server } = await open();
    world.state.treeLimit = 3;
    expect(await opened.list("talos/nodes")).toEqual([
      "talos/nodes/a.yaml.j2",
      "talos/nodes/b.yaml.j2",
      "talos/nodes/deep/c.yaml.j2",
    ]);
    expect(await opened.read("talos/nodes/deep/c.yaml.j2")).toBe("c: 1\n");
    expect(await opened.read("talos/none/c.yaml.j2")).toBeUndefined();
    await expect(opened.read("link.yaml")).rejects.toMatchObject({ code: "file_missing" });
    // The root, talos and talos/nodes are truncated, so each takes two. Then talos/nodes/deep.
    expect(server.requests.filter(({ path }) => path.includes("/git/trees/"))).toHaveLength(7);
  });

  it("names the permission that is missing", async () => {
    const { connect, sha } = await open();
    const opened = openRepositoryFiles(connect({ issues: "write" }), sha);
    await expect(opened.read("README.md")).rejects.toMatchObject({
      code: "github_failed",
      message: expect.stringContaining("contents: read"),
    });
  });

  it("doesn't cache a failure", async () => {
    const { opened, server } = await open();
    server.faults.add({ path: /trees/, fault: { kind: "status", status: 422 } });
    await expect(opened.read("README.md")).rejects.toMatchObject({ code: "github_failed" });
    expect(await opened.read("README.md")).toBe("# Home\n");
  });
});
