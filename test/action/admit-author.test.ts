import { describe, expect, it, vi } from "vitest";
import { admitAuthor } from "../../src/action/admit-author.ts";
import type { Task } from "../../src/action/choose-task.ts";
import { clusterSettings, startRequestScene } from "../support/request-scene.ts";

describe("admitAuthor() in a public repository", () => {
  it.each([
    { who: "a stranger", login: "mallory", isAdmitted: false },
    { who: "a reader", login: "reader", isAdmitted: false },
    { who: "a stranger whose login is part of a listed one", login: "car", isAdmitted: false },
    { who: "a listed user", login: "Carol", isAdmitted: true },
    { who: "a user listed in UTF-16", login: "Carol", encoding: "utf16le", isAdmitted: true },
    { who: "a collaborator", login: "alice", owner: "User", association: "COLLABORATOR", isAdmitted: true },
    { who: "a writer with a hidden membership", login: "alice", isAdmitted: true },
    { who: "a writer's branch", login: "alice", owner: "User", kind: "branch", isAdmitted: true },
    { who: "a stranger's branch", login: "mallory", kind: "branch", isAdmitted: false },
    { who: "an ignored event", login: "alice", association: "OWNER", kind: "ignored", isAdmitted: false },
  ] as const)("returns $isAdmitted for $who", async (row) => {
    const { login, owner, association, kind, encoding } = {
      owner: "Organization",
      association: "NONE",
      kind: "command" as const,
      encoding: "utf8" as const,
      ...row,
    };
    const { world, repository, run } = await startRequestScene();
    const settings = `\ufeff${clusterSettings}    permissions: [{ commands: [status], users: [dave, CAROL] }]\n`;
    const file = { mode: "100644", content: Buffer.from(settings, encoding) } as const;
    world.push(repository, "main", { ".github/talos-chatops.yaml": file });
    world.setRole(repository, "reader", "read");
    const author = world.addUser(login);
    const tasks = {
      command: { kind: "command", event: { author, lines: ["status"] } },
      branch: { kind: "branch", branch: "change" },
      ignored: { kind: "ignored", reason: "no command" },
    } satisfies Record<string, Task>;
    const payload = {
      repository: { owner: { type: owner } },
      sender: author,
      comment: { author_association: association },
    };

    await admitAuthor(tasks[kind], payload, run());

    const output = vi.mocked(process.stdout.write).mock.calls.join();
    expect(output.includes("name=author::admitted")).toBe(row.isAdmitted);
  });
});
