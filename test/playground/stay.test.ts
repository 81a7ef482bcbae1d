import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { afterAll, beforeAll, describe, expect, it } from "vitest";

const playground = spawn(process.execPath, ["playground/stay.ts"], { stdio: ["ignore", "pipe", "inherit"] });
const setup: string[] = [];

beforeAll(async () => {
  for await (const line of createInterface(playground.stdout)) {
    if (/^ {2}(cd|export|alias) /.test(line)) setup.push(line);
    if (line.startsWith("  talos-chatops")) break;
  }
});

afterAll(async () => {
  playground.kill();
  await once(playground, "exit");
});

/** Pastes the printed lines and a command into a shell that has no `node` on its PATH. */
function paste(command: string): Promise<{ readonly code: number | null; readonly output: string }> {
  return new Promise((resolve) => {
    const script = [...setup, command].join("\n");
    const shell = execFile("/bin/sh", ["-c", script], { env: { PATH: "/nonexistent" } }, (_, stdout, stderr) =>
      resolve({ code: shell.exitCode, output: stdout + stderr }),
    );
  });
}

describe("npm run playground", () => {
  it("prints commands that work without an installed Node.js", async () => {
    expect(await paste("talos-chatops apply talos-m01 --mode try --for 5m --yes --verbose")).toMatchObject({ code: 0 });
  });

  it("gives every node a loopback address", async () => {
    const { output } = await paste("talos-chatops status --json");
    expect(JSON.parse(output).nodes).toMatchObject(Array(3).fill({ address: expect.stringMatching(/^127\./) }));
  });

  it("doesn't contact a registry that a command names", async () => {
    const image = "registry.invalid/installer:v1.11.5";
    const { output } = await paste(`talos-chatops upgrade talos-m02 --image ${image} --dry-run`);
    expect(output).toContain("The playground blocked a connection to registry.invalid");
  });
});
