import { once } from "node:events";
import { readdir } from "node:fs/promises";
import { createServer } from "node:http";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { spawnNode } from "../../simulators/process/spawn-node.ts";
import { bundles } from "../support/bundles.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";

const main = join(import.meta.dirname, "..", "..", "playground", "start.ts");

async function start({ port = "0", from = bundles }: { readonly port?: string; readonly from?: string } = {}) {
  const temporary = await temporaryFolder();
  const child = spawnNode([main, "--bundles", from], { environment: { PORT: port, TMPDIR: temporary } });
  let printed = "";
  const ended = once(child, "close").then(([code]: unknown[]) => code);
  const url = new Promise<string>((resolve) => {
    for (const stream of [child.stdout, child.stderr]) {
      stream.on("data", (data) => {
        printed += data;
        const found = /http:\/\/127\.0\.0\.1:\d+/.exec(printed)?.[0];
        if (found !== undefined) resolve(found);
      });
    }
  });
  return { child, ended, url, printed: () => printed, leftovers: () => readdir(temporary) };
}

describe("npm start", () => {
  it("opens with the plan of one version bump, and cleans up when it is stopped", async () => {
    const run = await start();
    const page = await run.url;
    const html = await (await fetch(page)).text();
    expect(html).toMatch(/homelab.*1\.11\.4 → 1\.11\.5/);
    expect(html).not.toMatch(/pending|old secret/i);
    run.child.kill("SIGINT");
    expect(await run.ended).toBe(0);
    expect(await run.leftovers()).toEqual([]);
    await expect(fetch(page)).rejects.toThrow();
  });

  it("exits cleanly if it is stopped during startup", async () => {
    const run = await start();
    await once(run.child.stdout, "data");
    run.child.kill("SIGINT");
    expect(await run.ended).toBe(0);
    expect(await run.leftovers()).toEqual([]);
  });

  it("says which port is taken, and what to do", async () => {
    const other = createServer().listen(0, "127.0.0.1");
    await once(other, "listening");
    const address = other.address();
    const port = typeof address === "object" && address !== null ? address.port : 0;
    const run = await start({ port: String(port) });
    expect(await run.ended).toBe(1);
    other.close();
    expect(run.printed()).toContain(`PORT=${port + 1} npm start`);
    expect(await run.leftovers()).toEqual([]);
  });

  it("reports a missing build before it starts anything", async () => {
    const run = await start({ from: await temporaryFolder() });
    expect(await run.ended).toBe(1);
    expect(run.printed()).toContain("npm run build");
    expect(await run.leftovers()).toEqual([]);
  });
});
