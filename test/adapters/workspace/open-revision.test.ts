import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { openGitRevision } from "../../../src/adapters/workspace/git.ts";
import { openWorkspace } from "../../../src/adapters/workspace/open-workspace.ts";
import { withoutIgnored } from "../../../src/adapters/workspace/without-ignored.ts";
import { findChangedFiles } from "../../../src/desired/cluster/find-changed-files.ts";
import { blobId } from "../../../src/shared/blob-id.ts";
import { memoryFiles } from "../../support/memory-files.ts";
import { temporaryFolder } from "../../support/temporary-folder.ts";

/** Commits three files, the `others` and the given links, which map paths to targets, and then changes the working tree. */
async function repository(
  links: Readonly<Record<string, string>> = {},
  others: Readonly<Record<string, string | Buffer>> = {},
) {
  const folder = await temporaryFolder({ "a.yaml": "old\n", "talos/nodes/m 1.yaml": "node\n", "talos/ä.yaml": "" });
  const git = (...args: string[]) =>
    execFileSync("git", ["-C", folder, "-c", "user.name=t", "-c", "user.email=t@example.com", ...args], {
      encoding: "utf8",
    });
  for (const [path, target] of Object.entries(links)) symlinkSync(target, join(folder, path));
  for (const [path, content] of Object.entries(others)) writeFileSync(join(folder, path), content);
  git("init", "-q", "-b", "main");
  git("add", ".");
  git("commit", "-qm", "first");
  writeFileSync(join(folder, "a.yaml"), "new\n");
  rmSync(join(folder, "talos"), { recursive: true });
  return { folder, sha: git("rev-parse", "HEAD").trim() };
}

describe("openRevision()", () => {
  test("reads the commit, not the working tree", async () => {
    const { folder, sha } = await repository();
    const files = await openGitRevision(folder, "main");
    expect(files?.revision).toBe(sha);
    expect(await files?.read("a.yaml")).toBe("old\n");
    expect(await files?.read("nowhere.yaml")).toBeUndefined();
    expect(await files?.read("talos")).toBeUndefined();
  });

  test.each([
    { target: "../a.yaml", text: "old\n" },
    { target: "../other-link", text: "old\n" },
    { target: "../to-nodes/m 1.yaml", text: "node\n" },
    { target: "../to-nodes/../a.yaml", text: undefined },
    { target: "nowhere", text: undefined },
    { target: "link", text: undefined },
    { target: "/ä.yaml", text: undefined },
  ])("reads a link to $target as $text", async ({ target, text }) => {
    const { folder } = await repository({ "talos/link": target, "other-link": "a.yaml", "to-nodes": "talos/nodes" });
    const files = await openGitRevision(folder, "main");
    expect(await files?.read("talos/link")).toBe(text);
  });

  test("reads all files through one process", async () => {
    const { folder } = await repository();
    const trace = join(await temporaryFolder(), "trace");
    vi.stubEnv("GIT_TRACE", trace);
    onTestFinished(() => void vi.unstubAllEnvs());

    const files = await openGitRevision(folder, "main");
    await Promise.all(["a.yaml", "talos/nodes/m 1.yaml", "talos/ä.yaml"].map((path) => files?.read(path)));
    expect(readFileSync(trace, "utf8").match(/git cat-file/g)).toHaveLength(1);
  });

  test("reads on after a file that is too large or not text, and decodes as in the working tree", async () => {
    const long = "ä".repeat(200_000);
    const contents = {
      large: "a".repeat(4 * 1024 * 1024 + 1),
      long,
      latin1: Buffer.from("ä", "latin1"),
      utf16: Buffer.from("\ufeffa\rb", "utf16le"),
      empty: "",
    };
    const { folder } = await repository({}, contents);
    const files = await openGitRevision(folder, "main");

    const reads = Object.keys(contents).map((path) => files?.read(path).catch((error) => error.code));
    expect(await Promise.all(reads)).toEqual(["input_invalid", long, "input_invalid", "a\nb", ""]);
  });

  test("doesn't take a file that Git can't read for a missing file", async () => {
    const { folder } = await repository();
    const id = blobId("old\n");
    rmSync(join(folder, ".git/objects", id.slice(0, 2), id.slice(2)));

    const files = await openGitRevision(folder, "main");
    await expect(files?.read("a.yaml")).rejects.toMatchObject({ code: "input_invalid" });
  });

  test("lists one folder or all files", async () => {
    const { folder } = await repository();
    const files = await openGitRevision(folder, "HEAD");
    expect(await files?.list("")).toEqual(["a.yaml", "talos/nodes/m 1.yaml", "talos/ä.yaml"]);
    expect(await files?.list("talos/nodes")).toEqual(["talos/nodes/m 1.yaml"]);
    expect(await files?.list("nowhere")).toEqual([]);
  });

  test("has the ids that tell which files of a folder have changed", async () => {
    const { folder } = await repository();
    const base = (await openGitRevision(folder, "HEAD")) ?? memoryFiles({});
    const head = memoryFiles({ "a.yaml": "new\n", "b.yaml": "", "b.md": "", "talos/nodes/m 1.yaml": "node\n" });

    const changed = await findChangedFiles(base, head, { includes: (path) => path.endsWith(".yaml") });
    expect(changed).toEqual(["a.yaml", "b.yaml", "talos/ä.yaml"]);
  });

  test("resolves paths relative to a subfolder", async () => {
    const { folder } = await repository();
    mkdirSync(join(folder, "talos"));
    const files = await openGitRevision(join(folder, "talos"), "HEAD");
    expect(await files?.list("")).toEqual(["nodes/m 1.yaml", "ä.yaml"]);
    expect(await files?.read("nodes/m 1.yaml")).toBe("node\n");
    expect(await files?.read("../a.yaml")).toBeUndefined();
  });

  test.each(["nowhere", "--help", "main:a.yaml", ""])("returns undefined for the revision %j", async (revision) => {
    const { folder } = await repository();
    expect(await openGitRevision(folder, revision)).toBeUndefined();
  });

  test("says when there is no Git repository", async () => {
    await expect(openGitRevision(await temporaryFolder(), "HEAD")).rejects.toMatchObject({ code: "input_invalid" });
  });
});

describe("withoutIgnored()", () => {
  test("lets findChangedFiles() find every edit without reading the unmodified files", async () => {
    const names = ["same", "staged", "undone", "assumed", "skipped"];
    const { folder } = await repository({}, Object.fromEntries(names.map((name) => [name, "old\n"])));
    const git = (...args: string[]) => execFileSync("git", ["-C", folder, ...args]);
    git("update-index", "--assume-unchanged", "assumed");
    git("update-index", "--skip-worktree", "skipped");
    for (const name of [...names.slice(1), "untracked", "intended"]) writeFileSync(join(folder, name), "edited\n");
    git("add", "staged", "undone");
    git("add", "--intent-to-add", "intended");
    writeFileSync(join(folder, "undone"), "old\n");

    const workspace = await openWorkspace(folder);
    const read = vi.spyOn(workspace, "read");
    const [base, head] = await Promise.all([openGitRevision(folder, "main"), withoutIgnored(folder, workspace)]);
    const changed = await findChangedFiles(base ?? workspace, head, { includes: () => true });

    const removed = ["talos/nodes/m 1.yaml", "talos/ä.yaml"];
    expect(changed).toEqual(["a.yaml", "assumed", "intended", "skipped", "staged", ...removed, "untracked"]);
    expect(read.mock.calls.map(([path]) => path)).not.toContain("same");
  });

  test.each([
    { path: "secrets.yaml", text: undefined },
    { path: "to-secrets", text: undefined },
    { path: "to-folder/secrets.yaml", text: undefined },
    { path: "to-tracked", text: "new\n" },
    { path: "to-folder/a.yaml", text: "new\n" },
  ])("reads $path as $text", async ({ path, text }) => {
    const { folder } = await repository({ "to-secrets": "secrets.yaml", "to-folder": ".", "to-tracked": "a.yaml" });
    writeFileSync(join(folder, ".gitignore"), "secrets.yaml\n");
    writeFileSync(join(folder, "secrets.yaml"), "decrypted\n");

    const files = await withoutIgnored(folder, await openWorkspace(folder));
    expect(await files.read(path)).toBe(text);
  });
});
